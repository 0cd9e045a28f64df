// Opens the dialogs about posts from any screen: the preview, and the question before a deletion.

import { abilities } from "../api/abilities.ts";
import { type Answer, ask, isReachable } from "../api/client.ts";
import type { NotePreviewContent } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { arranging } from "./arranging.ts";

const MOST_KEYS = 3000; // of one request

export type Extent = "title" | "beginning" | "whole";

export interface PostRequest {
  notes: NotePreviewContent;
  /** The id of the circle. Without it, the person chooses one in the preview. */
  circle?: string;
  /** The choice with which the preview begins. */
  extent?: Extent;
}

export function askToPost(request: PostRequest): void {
  arranging.value = { what: "post", ...request };
}

export type PostsByCircle = Answer<"POST /v1/note-posts/find">["items"];

/** Returns the posts of some notes, and of the notes in some folders. A shared space has none. */
export async function findPosts(
  space: SpaceId,
  keys: string[],
  folders: string[] = [],
): Promise<PostsByCircle> {
  const isOffline = abilities.canWorkOffline && !isReachable.value; // then the posts stay
  const circles = space === null && !isOffline ? (await ask("GET /v1/circles", {})).items : [];
  if (circles.length === 0) {
    return [];
  }
  const body = { keys: keys.slice(0, MOST_KEYS), folders };
  const { items } = await ask("POST /v1/note-posts/find", { body });
  return keys.length > MOST_KEYS
    ? [...items, ...(await findPosts(space, keys.slice(MOST_KEYS)))]
    : items;
}

/** Runs the deletion of some notes, but asks first if any of them is posted. */
export async function confirmIfPosted(
  space: SpaceId,
  keys: string[],
  run: () => Promise<void>,
): Promise<void> {
  const posts = await findPosts(space, keys);
  if (posts.length === 0) {
    await run();
  } else {
    arranging.value = { what: "delete", items: [], files: keys.length, posts, run };
  }
}
