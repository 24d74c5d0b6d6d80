export { Customer, Job, Machine, Player, Service, Worker } from './characters.tsx';
export { Block, Clock, Hop } from './props.tsx';
export { FLOOR, Vignette } from './Vignette.tsx';
