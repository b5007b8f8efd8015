// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const shootSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "Shoot",
  "type": "object",
  "properties": {
    "apiVersion": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "core.gardener.cloud/v1beta1",
        null
      ]
    },
    "kind": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "Shoot",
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
          "$ref": "#/definitions/ShootSpec"
        }
      ]
    },
    "status": {
      "$ref": "#/definitions/ShootStatus"
    }
  },
  "additionalProperties": false,
  "required": [
    "spec"
  ],
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "ShootSpec": shared.$ShootSpec,
    "ShootKubernetes": shared.$ShootKubernetes,
    "KubeletConfig": shared.$KubeletConfig,
    "KubeletReserved": shared.$KubeletReserved,
    "KubeletEviction": shared.$KubeletEviction,
    "KubeletEvictionGracePeriod": shared.$KubeletEvictionGracePeriod,
    "KubeletEvictionMinimumReclaim": shared.$KubeletEvictionMinimumReclaim,
    "ShootWorker": shared.$ShootWorker,
    "ShootMachineImage": shared.$ShootMachineImage,
    "MachineControllerManagerSettings": shared.$MachineControllerManagerSettings,
    "ContainerRuntimeInterface": shared.$ContainerRuntimeInterface,
    "Volume": shared.$Volume,
    "Taint": shared.$Taint,
    "ShootMaintenance": shared.$ShootMaintenance,
    "ShootStatus": shared.$ShootStatus,
    "ShootInPlaceUpdatesStatus": shared.$ShootInPlaceUpdatesStatus,
    "CredentialRotation": shared.$CredentialRotation,
    "PendingWorkersRollout": shared.$PendingWorkersRollout,
    "Condition": shared.$Condition,
    "GardenerLastOperation": shared.$GardenerLastOperation,
  }
};
