// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const workerSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "Worker",
  "type": "object",
  "properties": {
    "apiVersion": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "extensions.gardener.cloud/v1alpha1",
        null
      ]
    },
    "kind": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "Worker",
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
          "$ref": "#/definitions/WorkerSpec"
        }
      ]
    },
    "status": {
      "$ref": "#/definitions/WorkerStatus"
    }
  },
  "additionalProperties": false,
  "required": [
    "spec"
  ],
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "WorkerSpec": shared.$WorkerSpec,
    "SecretReference": shared.$SecretReference,
    "WorkerPool": shared.$WorkerPool,
    "KubeletConfig": shared.$KubeletConfig,
    "KubeletReserved": shared.$KubeletReserved,
    "KubeletEviction": shared.$KubeletEviction,
    "KubeletEvictionGracePeriod": shared.$KubeletEvictionGracePeriod,
    "KubeletEvictionMinimumReclaim": shared.$KubeletEvictionMinimumReclaim,
    "MachineControllerManagerSettings": shared.$MachineControllerManagerSettings,
    "Taint": shared.$Taint,
    "Volume": shared.$Volume,
    "WorkerStatus": shared.$WorkerStatus,
    "Condition": shared.$Condition,
    "GardenerLastOperation": shared.$GardenerLastOperation,
    "GardenerLastError": shared.$GardenerLastError,
  }
};
