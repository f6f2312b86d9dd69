import { lazyTestRunner } from "../../controller-tests/lazy-runner";
import { runControllerTest } from "../../controller-tests/runner/run-test";

lazyTestRunner.provide(runControllerTest);
