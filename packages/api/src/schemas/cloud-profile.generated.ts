// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const cloudProfileSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "CloudProfile",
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
        "CloudProfile",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "spec": {
      "$ref": "#/definitions/CloudProfileSpec"
    },
    "status": {
      "type": [
        "object",
        "null"
      ],
      "properties": {
        "kubernetes": {
          "type": [
            "object",
            "null"
          ],
          "properties": {
            "versions": {
              "type": [
                "array",
                "null"
              ],
              "items": {
                "type": "object",
                "allOf": [
                  {
                    "$ref": "#/definitions/ExpirableVersionStatus"
                  }
                ]
              }
            }
          },
          "additionalProperties": false
        },
        "machineImages": {
          "type": [
            "array",
            "null"
          ],
          "items": {
            "type": "object",
            "properties": {
              "name": {
                "type": "string"
              },
              "versions": {
                "type": [
                  "array",
                  "null"
                ],
                "items": {
                  "type": "object",
                  "allOf": [
                    {
                      "$ref": "#/definitions/ExpirableVersionStatus"
                    }
                  ]
                }
              }
            },
            "additionalProperties": false,
            "required": [
              "name"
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
    "CloudProfileSpec": shared.$CloudProfileSpec,
    "ExpirableVersion": shared.$ExpirableVersion,
    "VersionLifecycleStage": shared.$VersionLifecycleStage,
    "MachineImage": shared.$MachineImage,
    "MachineImageVersion": shared.$MachineImageVersion,
    "ContainerRuntimeInterface": shared.$ContainerRuntimeInterface,
    "ImageInPlaceUpdates": shared.$ImageInPlaceUpdates,
    "MachineType": shared.$MachineType,
    "ExpirableVersionStatus": shared.$ExpirableVersionStatus,
  }
};
