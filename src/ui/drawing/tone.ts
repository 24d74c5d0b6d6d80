/** A colour by meaning. Blue is reserved for controls, so it is not a tone. */
export type Tone = 'ink' | 'muted' | 'due' | 'arrival' | 'success' | 'warning' | 'lost' | 'priority';
