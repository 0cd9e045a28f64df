// What a circle asks.

export function Description({ text }: { text: string }) {
  return text === "" ? null : (
    <p class="opinion-description" dir="auto">
      {text}
    </p>
  );
}

export function CircleQuestion({ of }: { of: { question?: string; description?: string } }) {
  const { question = "", description = "" } = of;
  return question + description === "" ? null : (
    <div class="opinion-question">
      {question && <p dir="auto">{question}</p>}
      <Description text={description} />
    </div>
  );
}
