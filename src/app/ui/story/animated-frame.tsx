/** Fades from one caption to the next. It is the only user of framer-motion, and loads after the first picture. */
import { AnimatePresence, domAnimation, LazyMotion, MotionConfig, m } from "framer-motion";
import type { ReactNode } from "react";
import type { CaptionView } from "../../worker/protocol/protocol";

export interface FrameProps {
  readonly beat: CaptionView | null;
  readonly children: ReactNode;
}

export const AnimatedFrame = ({ beat, children }: FrameProps): ReactNode => (
  <LazyMotion features={domAnimation} strict>
    <MotionConfig reducedMotion="user">
      <AnimatePresence mode="wait" initial={false}>
        <m.div
          key={beat?.id ?? 0}
          className="caption"
          data-caption={beat?.key ?? ""}
          initial={{ opacity: 0, y: 6 }}
          animate={{ opacity: 1, y: 0 }}
          exit={{ opacity: 0 }}
          transition={{ duration: 0.16 }}
        >
          {children}
        </m.div>
      </AnimatePresence>
    </MotionConfig>
  </LazyMotion>
);
