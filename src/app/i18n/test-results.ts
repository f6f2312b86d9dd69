import { testResults as english, type TestResultMessages } from "./en/test-results";
import { activeTranslations } from "./text";

export const testResultMessages = (): TestResultMessages => activeTranslations?.testResults ?? english;
