/** Labelled native controls. All are disabled until the page has hydrated. */
export { Button, ButtonGroup, Choice, IconButton, Switch, Toggle } from './buttons.tsx';
export { Field, NumberField, Select, Slider, TextField } from './fields.tsx';
export { Menu } from './Menu.tsx';
