import { onDemand } from "../shell/on_demand.tsx";

export const Tell = onDemand(async () => (await import("./tell.tsx")).Tell);
