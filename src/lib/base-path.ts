/**
 * The course may be published under a path of its host (`BASE_PATH` at build). Links in lessons and the course map do not know
 * of it: there a page is `/r4-01/`.
 */

/** Where a link leads that is written as in a lesson: `/r4-01/#sources` is `/x/r4-01/#sources` under `/x/`. */
export const withBase = (link: string): string => import.meta.env.BASE_URL + link.slice(1);

/** The page at a path on the host, as the course map has it: `/r4-01/` for `/x/r4-01/` under `/x/`. */
export const withoutBase = (pathname: string): string => pathname.slice(import.meta.env.BASE_URL.length - 1);
