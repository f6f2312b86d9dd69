import { Download } from "lucide-react";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { openLayer } from "../../core/navigation/navigation";

export const ExportButton = (): ReactNode => (
  <Button
    icon
    className="export"
    label={text.top.export}
    onClick={() => openLayer({ name: "export", source: "view" })}
  >
    <Download size="1.1em" />
  </Button>
);
