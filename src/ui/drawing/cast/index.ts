/** The characters that figures share, and the motion that makes them tell an event in order. */
import './cast.css';

export type { JobLook } from './Character.tsx';
export { Crowd, CROWD_ASPECT } from './Crowd.tsx';
export { Customer, CUSTOMER_SIZE, type CustomerMood } from './Customer.tsx';
export { Ghost } from './Ghost.tsx';
export { JOB_SIZE, type JobState } from './job-shapes.ts';
export { Job } from './Job.tsx';
export { stateOnceTaken, stateWhileWaiting } from './lateness.ts';
export { Machine } from './Machine.tsx';
export { Player, playerColour, type PlayerMood } from './Player.tsx';
export { drop, hop, over, toPath, type Route } from './routes.ts';
export { Ground, Nameplate, Tray } from './scenery.tsx';
export { Service, SERVICE_SIZE } from './Service.tsx';
export { Sprite } from './Sprite.tsx';
export { Stamp } from './Stamp.tsx';
export { labelSize, shorten, textWidth } from './text-width.ts';
export { Trace } from './Trace.tsx';
export { Tether, Trail } from './Trail.tsx';
export { useChange, useEntrance, useIsUnderway, useLanded } from './use-landed.ts';
export { timeMove, usePace, type Move } from './use-move.ts';
export { Verdict, type Outcome } from './Verdict.tsx';
export { Worker, WORKER_SIZE, type Mood } from './Worker.tsx';
