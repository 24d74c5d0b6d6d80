export const INTRODUCTION = {};
