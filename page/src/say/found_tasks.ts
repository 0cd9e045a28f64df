// Asks for the tasks of what somebody is typing, within the filters of the search.

import { sharedFolders } from "../api/spaces.ts";
import { useTasks } from "../queries/tasks.ts";
import { type Filters, filterQuery, shortEnough } from "./hits.ts";
import { folderInSpace } from "./vault_hits.ts";

export function useFoundTasks(words: string, filters: Filters | null) {
  return useTasks(shortEnough(words), JSON.stringify(filters), (space) => {
    const shared = sharedFolders.value.filter((each) => each.space === space);
    const folder = folderInSpace(filters?.folder ?? "", shared);
    return folder === null ? null : filterQuery(filters && { ...filters, folder });
  });
}
