// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const nodeSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "Node",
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
        "Node",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "spec": {
      "$ref": "#/definitions/NodeSpec"
    },
    "status": {
      "$ref": "#/definitions/NodeStatus"
    }
  },
  "additionalProperties": false,
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "NodeSpec": shared.$NodeSpec,
    "Taint": shared.$Taint,
    "NodeStatus": shared.$NodeStatus,
    "Condition": shared.$Condition,
    "NodeSystemInfo": shared.$NodeSystemInfo,
  }
};
