// Loads the move to another space on demand.

export const loadMove = () => import("./move.tsx");
