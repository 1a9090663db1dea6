import Testing

struct InventoryTests {}
