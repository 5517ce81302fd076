# Not tried against a tenant. A flow answers 202 before it has posted anything: see for yourself that a test arrives.
title: Microsoft Teams
docs: https://learn.microsoft.com/microsoftteams/platform/webhooks-and-connectors/how-to/add-incoming-webhook
fields:
  url: {help: "Address that the flow \"when a Teams webhook request is received\" shows", secret: true}
url: "{{.url}}"
json:
  type: message
  attachments:
    - contentType: application/vnd.microsoft.card.adaptive
      contentUrl: null
      content:
        $schema: http://adaptivecards.io/schemas/adaptive-card.json
        type: AdaptiveCard
        version: "1.2"
        body:
          - {type: TextBlock, text: "{{.Sign}}{{.Title}}", weight: Bolder, wrap: true}
          - {type: TextBlock, text: "{{.Text}}", wrap: true}
        msteams: {width: Full}
limits: {text: 4000} # twice, and 28 KB in all
escape: {"\n": "\n\n"} # one line end is a blank in a TextBlock
defuse: {"](": "]\u200b("}
markdown: card
results:
  - {status: 400, text: WorkflowTriggerIsNotEnabled, is: blocked} # the flow is turned off
  # The URL of a connector answers 200, and names the real status in its text.
  - {status: 200, text: endpoint returned HTTP error 429, is: retry}
  - {status: 200, text: endpoint returned HTTP error 5, is: retry}
  - {status: 200, text: endpoint returned HTTP error, is: failed}
