// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const machineDeploymentSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "MachineDeployment",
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
        "MachineDeployment",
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
          "$ref": "#/definitions/MachineDeploymentSpec"
        }
      ]
    },
    "status": {
      "$ref": "#/definitions/MachineDeploymentStatus"
    }
  },
  "additionalProperties": false,
  "required": [
    "spec"
  ],
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "MachineDeploymentSpec": shared.$MachineDeploymentSpec,
    "LabelSelector": shared.$LabelSelector,
    "MachineTemplate": shared.$MachineTemplate,
    "MachineSpec": shared.$MachineSpec,
    "ClassSpec": shared.$ClassSpec,
    "NodeTemplate": shared.$NodeTemplate,
    "Taint": shared.$Taint,
    "MachineDeploymentStrategy": shared.$MachineDeploymentStrategy,
    "MachineDeploymentStatus": shared.$MachineDeploymentStatus,
    "FailedMachine": shared.$FailedMachine,
    "MachineLastOperation": shared.$MachineLastOperation,
    "Condition": shared.$Condition,
  }
};
