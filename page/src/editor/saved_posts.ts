// Recognises the comments that the daemon writes at the end of a note that is saved from a circle.

const SAVED_POSTS =
  /^<!-- Fractality (?:offers the posts that are not listed here|updates these quotes unless you have edited them)\. [a-z0-9 ]*-->\s*$/;

/** Such a comment has only ids, so it is not shown to a reader. */
export function listsSavedPosts(comment: string): boolean {
  return SAVED_POSTS.test(comment);
}
