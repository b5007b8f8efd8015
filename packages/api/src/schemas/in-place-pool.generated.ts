// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const inPlacePoolSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "InPlacePool",
  "type": "object",
  "properties": {
    "apiVersion": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "inplace.gardener.cloud/v1alpha1",
        null
      ]
    },
    "kind": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "InPlacePool",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "spec": {
      "type": "object",
      "allOf": [
        {
          "$ref": "#/definitions/InPlacePoolSpec"
        }
      ]
    },
    "status": {
      "$ref": "#/definitions/InPlacePoolStatus"
    }
  },
  "additionalProperties": false,
  "required": [
    "spec"
  ],
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "InPlacePoolSpec": shared.$InPlacePoolSpec,
    "LabelSelector": shared.$LabelSelector,
    "InPlacePoolStatus": shared.$InPlacePoolStatus,
    "InPlacePoolCondition": shared.$InPlacePoolCondition,
  }
};
