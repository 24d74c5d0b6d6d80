/** Labelled native controls. All are disabled until the page has hydrated. */
export {
  Button,
  MainOverrideContext,
  type MainOverride,
  ButtonGroup,
  Choice,
  IconButton,
  Switch,
  Toggle,
} from './buttons.tsx';
export { Field, NumberField, Select, Slider, TextField } from './fields.tsx';
export { Menu } from './Menu.tsx';
