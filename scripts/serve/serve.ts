/** Serves the existing build in `dist/` on the port named by PORT. */
import { exitWith } from '../cli.mjs';
import { PORT_VARIABLE } from './port.mjs';
import { serveCourse } from './serve-course.ts';

await serveCourse(new URL('../../dist/', import.meta.url), process.env.PORT, PORT_VARIABLE).catch(exitWith);
