# Prints the JavaScript sample of an example's page, so that the page of the manual that links to it
# can run it.
sed -n '/^```js/,/^```$/{/^```/!p;}' "$REPO/$1"
