/** The framer-motion features that the page uses, in a separate chunk. */
export { domAnimation as features } from "framer-motion";
