# Checks and hooks for a policy. In an InPlacePool they go under spec.policy, and the Secrets into
# the controller's namespace. Each chat's address is a password, so its Secret holds it:
#   kubectl create secret generic slack -n inplace --from-literal=url=ADDRESS
# A chat gets at most one message a second. Let pools that write to the same chat name the same
# Secret, so that they take turns.
checks:
  - name: mimir
    url: https://mimir.example.com/prometheus
    headers: { X-Scope-OrgID: platform }
    query: ALERTS{alertstate="firing", node="$(NODE_NAME)"}
hooks:
  - name: slack # or Mattermost
    notification: true
    secret: inplace/slack
  - name: google-chat
    notification: true
    secret: inplace/google-chat
    body: { text: $(TEXT) }
  - name: teams # a workflow that posts when it receives a webhook request
    notification: true
    secret: inplace/teams
    body:
      type: message
      attachments:
        - contentType: application/vnd.microsoft.card.adaptive
          content:
            type: AdaptiveCard
            version: '1.4'
            body: [{ type: TextBlock, text: $(TEXT), wrap: true }]
