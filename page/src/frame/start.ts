// Starts the web app, or shows the document's note that it has not loaded.

/** `load` returns the function that draws the app. */
export async function startApp(load: () => Promise<() => Promise<void>>): Promise<void> {
  const note = document.querySelector(".not-started") as HTMLElement;
  note.querySelector("a")?.addEventListener("click", (event) => {
    event.preventDefault();
    location.reload(); // the link would drop a sign-in code
  });
  try {
    const main = await load();
    note.remove();
    await main();
  } catch (error) {
    note.classList.add("is-due");
    document.body.replaceChildren(note);
    throw error;
  }
}
