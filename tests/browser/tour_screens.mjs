// Saves a picture of each screen of the tour in target/screenshots, for proofreading.
//
//     node tests/browser/tour_screens.mjs [LANGUAGE] [WIDTHxHEIGHT] [light|dark]

import { shot, startVisit } from "./harness.mjs";
import { painted } from "./picture.mjs";
import { SCREENS, walk } from "./tour_walk.mjs";

const [language = "en", size = "1280x720", theme] = process.argv.slice(2);
const [width, height] = size.split("x").map(Number);

// Without motion, each screen shows the end of its event at once.
const visit = await startVisit({ viewport: { width, height }, reducedMotion: "reduce", colorScheme: theme === "dark" ? "dark" : "light" });
try {
  const { page } = await visit.open(`#tour&lang=${language}`);
  for await (const name of walk(page)) {
    const number = String(SCREENS.indexOf(name) + 1).padStart(2, "0");
    await painted(page);
    console.log(await shot(page, `tour-${language}-${size}-${number}-${name}`));
  }
} finally {
  await visit.close();
}
