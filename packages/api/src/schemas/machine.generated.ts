// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const machineSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "Machine",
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
        "Machine",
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
          "$ref": "#/definitions/MachineSpec"
        }
      ]
    },
    "status": {
      "$ref": "#/definitions/MachineStatus"
    }
  },
  "additionalProperties": false,
  "required": [
    "spec"
  ],
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "MachineSpec": shared.$MachineSpec,
    "ClassSpec": shared.$ClassSpec,
    "NodeTemplate": shared.$NodeTemplate,
    "Taint": shared.$Taint,
    "MachineStatus": shared.$MachineStatus,
    "Condition": shared.$Condition,
    "MachineLastOperation": shared.$MachineLastOperation,
  }
};
