// The field in which a reply is written or edited.

import type { ComponentChildren, Ref } from "preact";
import { bytesOf } from "../../posting/choices.ts";
import { PRIVATE } from "../../shell/field.tsx";
import { Button } from "../../shell/pieces.tsx";
import { texts } from "../../texts/texts.ts";

const MAX_BYTES = 2000;

interface ReplyFormProps {
  name: string;
  text: string;
  action: string;
  field: Ref<HTMLTextAreaElement>;
  onText: (text: string) => void;
  onSend: () => Promise<unknown>;
  /** Further buttons. */
  children: ComponentChildren;
}

export function ReplyForm({ name, text, action, field, onText, onSend, children }: ReplyFormProps) {
  const size = bytesOf(text.trim());
  const isTooLong = size > MAX_BYTES;
  return (
    <div class="reply-form">
      <textarea
        {...PRIVATE}
        ref={field}
        dir="auto"
        rows={4}
        aria-label={name}
        placeholder={name}
        aria-invalid={isTooLong}
        value={text}
        onInput={(event) => onText(event.currentTarget.value)}
      />
      <p class="reply-ways">
        <Button kind="others" disabled={size === 0 || isTooLong} onClick={onSend}>
          {action}
        </Button>
        {children}
        <span class="reply-trouble" role="status">
          {isTooLong && texts.posting.bytes(size, MAX_BYTES)}
        </span>
      </p>
    </div>
  );
}
