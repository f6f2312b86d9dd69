import { describeExercises } from "../../testing/exercises/suite/describe-exercises";

describeExercises(`${import.meta.dirname}/exercises`);
