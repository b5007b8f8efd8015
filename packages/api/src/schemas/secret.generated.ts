// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const secretSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "Secret",
  "type": "object",
  "properties": {
    "apiVersion": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "v1",
        null
      ]
    },
    "kind": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "Secret",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "type": {
      "type": [
        "string",
        "null"
      ]
    },
    "data": {
      "type": [
        "object",
        "null"
      ],
      "additionalProperties": {
        "type": "string"
      }
    },
    "stringData": {
      "type": [
        "object",
        "null"
      ],
      "additionalProperties": {
        "type": "string"
      }
    },
    "immutable": {
      "type": [
        "boolean",
        "null"
      ]
    }
  },
  "additionalProperties": false,
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
  }
};
