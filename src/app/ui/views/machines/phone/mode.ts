/**
 * The modes of the phone's map. In the `app`, a tap opens a machine's components. A `lesson` leaves less height. A
 * `framed` map is the picture of a slide or figure, which must be understood without a tap.
 */
export type Mode = "app" | "lesson" | "framed";
