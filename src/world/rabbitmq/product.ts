import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "RabbitMQ",
  checkedAgainst: "memory",
  help: { en: "Queues, and the amqp-tools.", de: "Warteschlangen und die amqp-tools." },
};
