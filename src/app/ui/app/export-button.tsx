import { Download } from "lucide-react";
import type { ReactNode } from "react";
import { text } from "../../i18n/text";
import { Button } from "../components/button";
import { openLayer } from "../store/navigation";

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
