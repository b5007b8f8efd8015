// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const machineClassSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "MachineClass",
  "type": "object",
  "properties": {
    "apiVersion": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "machine.sapcloud.io/v1alpha1",
        null
      ]
    },
    "kind": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "MachineClass",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "provider": {
      "type": [
        "string",
        "null"
      ]
    },
    "providerSpec": {},
    "secretRef": {
      "$ref": "#/definitions/SecretReference"
    },
    "credentialsSecretRef": {
      "$ref": "#/definitions/SecretReference"
    },
    "nodeTemplate": {
      "type": [
        "object",
        "null"
      ],
      "properties": {
        "capacity": {
          "type": [
            "object",
            "null"
          ],
          "additionalProperties": {
            "type": [
              "string",
              "number"
            ]
          }
        },
        "virtualCapacity": {
          "type": [
            "object",
            "null"
          ],
          "additionalProperties": {
            "type": [
              "string",
              "number"
            ]
          }
        },
        "instanceType": {
          "type": [
            "string",
            "null"
          ]
        },
        "region": {
          "type": [
            "string",
            "null"
          ]
        },
        "zone": {
          "type": [
            "string",
            "null"
          ]
        },
        "architecture": {
          "type": [
            "string",
            "null"
          ]
        }
      },
      "additionalProperties": false
    }
  },
  "additionalProperties": false,
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "SecretReference": shared.$SecretReference,
  }
};
