/** A QR code for the lessons that a slide links to. */
import type { ReactNode } from "react";
import { slideMessages } from "../../../i18n/slide";
import { QrCode } from "../../core/components/qr-code";

interface Props {
  readonly hostedAt: string;
  readonly lessons: readonly string[];
}

export function HomeworkCode({ hostedAt, lessons }: Props): ReactNode {
  const { lang } = document.documentElement;
  const link = `${hostedAt}?assign=${lessons.join(",")}${lang === "en" ? "" : `&lang=${lang}`}`;
  return (
    <a className="slide-homework-code" href={link} target="_blank" rel="noreferrer">
      <QrCode text={link} />
      {slideMessages().openHomework} <span translate="no">{hostedAt.replace(/^https?:\/\/|\/$/g, "")}</span>
    </a>
  );
}
