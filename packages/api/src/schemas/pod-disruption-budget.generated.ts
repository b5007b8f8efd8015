// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const podDisruptionBudgetSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "PodDisruptionBudget",
  "type": "object",
  "properties": {
    "apiVersion": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "policy/v1",
        null
      ]
    },
    "kind": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "PodDisruptionBudget",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "spec": {
      "type": [
        "object",
        "null"
      ],
      "properties": {
        "minAvailable": {
          "type": [
            "integer",
            "string",
            "null"
          ]
        },
        "maxUnavailable": {
          "type": [
            "integer",
            "string",
            "null"
          ]
        },
        "selector": {
          "$ref": "#/definitions/LabelSelector"
        },
        "unhealthyPodEvictionPolicy": {
          "type": [
            "string",
            "null"
          ]
        }
      },
      "additionalProperties": false
    },
    "status": {
      "type": [
        "object",
        "null"
      ],
      "properties": {
        "disruptionsAllowed": {
          "type": [
            "integer",
            "null"
          ]
        },
        "currentHealthy": {
          "type": [
            "integer",
            "null"
          ]
        },
        "desiredHealthy": {
          "type": [
            "integer",
            "null"
          ]
        },
        "expectedPods": {
          "type": [
            "integer",
            "null"
          ]
        },
        "observedGeneration": {
          "type": [
            "integer",
            "null"
          ]
        },
        "disruptedPods": {
          "type": [
            "object",
            "null"
          ],
          "additionalProperties": {
            "type": "string",
            "pattern": "^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$"
          }
        },
        "conditions": {
          "type": [
            "array",
            "null"
          ],
          "items": {
            "type": "object",
            "allOf": [
              {
                "$ref": "#/definitions/Condition"
              }
            ]
          }
        }
      },
      "additionalProperties": false
    }
  },
  "additionalProperties": false,
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "LabelSelector": shared.$LabelSelector,
    "Condition": shared.$Condition,
  }
};
