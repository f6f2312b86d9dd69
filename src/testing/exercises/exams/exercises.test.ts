import { describeExercises } from "../describe-exercises";

describeExercises(import.meta.dirname);
