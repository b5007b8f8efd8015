// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import * as shared from './definitions.generated.js';

export const podSchema: JsonSchema = {
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "Pod",
  "type": "object",
  "properties": {
    "apiVersion": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "v1",
        null
      ]
    },
    "kind": {
      "type": [
        "string",
        "null"
      ],
      "enum": [
        "Pod",
        null
      ]
    },
    "metadata": {
      "$ref": "#/definitions/ObjectMeta"
    },
    "spec": {
      "$ref": "#/definitions/PodSpec"
    },
    "status": {
      "$ref": "#/definitions/PodStatus"
    }
  },
  "additionalProperties": false,
  "definitions": {
    "ObjectMeta": shared.$ObjectMeta,
    "OwnerReference": shared.$OwnerReference,
    "PodSpec": shared.$PodSpec,
    "Container": shared.$Container,
    "ResourceRequirements": shared.$ResourceRequirements,
    "PodVolume": shared.$PodVolume,
    "Toleration": shared.$Toleration,
    "PodStatus": shared.$PodStatus,
    "Condition": shared.$Condition,
    "ContainerStatus": shared.$ContainerStatus,
    "ContainerState": shared.$ContainerState,
    "ContainerStateWaiting": shared.$ContainerStateWaiting,
  }
};
