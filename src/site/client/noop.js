// Stands in for a script of Starlight's that this site does without.
export default undefined;
