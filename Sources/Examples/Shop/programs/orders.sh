#!/bin/sh
# GET lists the orders. POST orders the product that its body names.
answer() { printf 'Status: %s\r\nContent-Type: application/json\r\n\r\n%s\n' "$1" "$2"; exit; }
unavailable() { answer '503 Service Unavailable' "{\"error\": \"the $1 does not answer\"}"; }
database() { timeout 5 wget -qO- --header "Password: $DATABASE_PASSWORD" "$@" http://database:8080/cgi-bin/rows; }

if [ "$REQUEST_METHOD" != POST ]; then
    rows=$(database) || unavailable database
    answer '200 OK' "[$(echo "$rows" | paste -sd ,)]"
fi
product=$(head -c "${CONTENT_LENGTH:-0}" | tr -c '[:alnum:]' _)
products=$(timeout 5 wget -qO- http://catalog/api/products) || unavailable catalog
echo "$products" | grep -qF "\"name\": \"$product\"" || answer '404 Not Found' '{"error": "there is no such product"}'
order="{\"product\": \"$product\"}"
database --post-data "$order" >/dev/null || unavailable database
answer '201 Created' "$order"
