/** The engine for Go regular expressions, used for `grep`, custom resources and other user-supplied patterns. */
import { RE2JS, RE2JSSyntaxException } from "re2js";
import { expressionLibrary } from "../../../shared/text/expression";

expressionLibrary.provide({ RE2JS, RE2JSSyntaxException });
