import type { Locator } from '@playwright/test';

/** A reader’s action in a browser test. Controls are found by role and name. */
export type Gesture = (figure: Locator) => Promise<unknown>;

export const press =
  (name: string): Gesture =>
  (figure) =>
    figure.getByRole('button', { name, exact: true }).click();

export const fill =
  (label: string | RegExp, value: number): Gesture =>
  (figure) =>
    figure.getByRole('spinbutton', { name: label }).fill(String(value));

export const choose =
  (label: string, option: string): Gesture =>
  (figure) =>
    figure.getByLabel(label).selectOption(option);

/** Moves a slider one step with the keyboard. */
export const drag =
  (label: string | RegExp): Gesture =>
  (figure) =>
    figure.getByRole('slider', { name: label, exact: true }).press('ArrowRight');

/** Taps a member on the drawing. */
export const tap =
  (member: string): Gesture =>
  (figure) =>
    figure.locator(`:is(li[data-member="${member}"], [data-job="${member}"]) button`).first().click();

/** Combines gestures that add up to one step. */
export const together =
  (...gestures: readonly Gesture[]): Gesture =>
  async (figure) => {
    for (const gesture of gestures) await gesture(figure);
  };

/** Performs a gesture inside the Options panel. */
export const option = (gesture: Gesture): Gesture => together(press('Options'), gesture, press('Options'));

export const flip =
  (name: string): Gesture =>
  (figure) =>
    figure.getByRole('switch', { name, exact: true }).click();

export const typeIn =
  (label: string, text: string): Gesture =>
  (figure) =>
    figure.getByRole('textbox', { name: label }).fill(text);
