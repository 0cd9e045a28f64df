// The first script of the page for guests, which a relay serves at the link of a round.

import "./guest.css";
import { startApp } from "../frame/start.ts";

void startApp(async () => (await import("./main.tsx")).main);
