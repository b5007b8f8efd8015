// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const machineSetSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "MachineSet",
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
        "MachineSet",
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
          "$ref": "#/definitions/MachineSetSpec"
        }
      ]
    },
    "status": {
      "$ref": "#/definitions/MachineSetStatus"
    }
  },
  "additionalProperties": false,
  "required": [
    "spec"
  ],
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "MachineSetSpec": shared.$MachineSetSpec,
    "LabelSelector": shared.$LabelSelector,
    "MachineTemplate": shared.$MachineTemplate,
    "MachineSpec": shared.$MachineSpec,
    "ClassSpec": shared.$ClassSpec,
    "NodeTemplate": shared.$NodeTemplate,
    "Taint": shared.$Taint,
    "MachineSetStatus": shared.$MachineSetStatus,
    "Condition": shared.$Condition,
    "MachineLastOperation": shared.$MachineLastOperation,
    "FailedMachine": shared.$FailedMachine,
  }
};
