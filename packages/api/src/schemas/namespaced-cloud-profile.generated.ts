// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const namespacedCloudProfileSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "NamespacedCloudProfile",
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
        "NamespacedCloudProfile",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "spec": {
      "$ref": "#/definitions/NamespacedCloudProfileSpec"
    },
    "status": {
      "type": [
        "object",
        "null"
      ],
      "properties": {
        "cloudProfileSpec": {
          "$ref": "#/definitions/CloudProfileSpec"
        },
        "observedGeneration": {
          "type": [
            "integer",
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
    "NamespacedCloudProfileSpec": shared.$NamespacedCloudProfileSpec,
    "ExpirableVersion": shared.$ExpirableVersion,
    "VersionLifecycleStage": shared.$VersionLifecycleStage,
    "MachineImage": shared.$MachineImage,
    "MachineImageVersion": shared.$MachineImageVersion,
    "ContainerRuntimeInterface": shared.$ContainerRuntimeInterface,
    "ImageInPlaceUpdates": shared.$ImageInPlaceUpdates,
    "MachineType": shared.$MachineType,
    "CloudProfileSpec": shared.$CloudProfileSpec,
  }
};
