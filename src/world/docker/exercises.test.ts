import { describeExercises } from "../../exercises/describe-exercises";

describeExercises(`${import.meta.dirname}/exercises`);
