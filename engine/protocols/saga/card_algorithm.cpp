#include "engine/node/algorithm_rows.h"
#include "engine/protocols/saga/pictures.h"

namespace lightcone::protocols::saga {
namespace {

using enum node::Decision;
using node::decisive;
using node::routine;

constexpr node::RuleRow sagaRules[] = {
    {"begins", "A client starts a saga: log it before its first step.",
     "After a crash, the log shows what is left to finish or compensate.",
     "Garcia-Molina and Salem 1987, §4",
     "{node} begins saga {1} for {from}. It logs the saga before any step runs.", "", "noSagaLog"},
    decisive(
        Usual,
        {"passesPivot", "The pivot is done: never compensate this saga.",
         "The pivot has no compensation, and all later steps can be retried until they succeed.",
         "Richardson 2018, §4.3.2",
         "Saga {1} can no longer be compensated, because {step[2]} is done."}),
    decisive(Usual,
             {"completes", "The last step is done: log the end, and respond.",
              "The client sees success only when every step is done.",
              "Garcia-Molina and Salem 1987, §1",
              "{node} completes saga {1}, because all its steps are done."}),
    decisive(Usual,
             {"endsUndone", "Nothing is left to compensate: log the end, and respond.",
              "A saga ends with all of its steps in effect, or with none.",
              "Garcia-Molina and Salem 1987, §1",
              "{?write.reason}{node} ends saga {1} as compensated ({=write.reason}). None of its "
              "steps is in effect, and the client is told of the failure. | {node} ends saga {1} "
              "as compensated, because none of its steps is in effect. It reports the failure to "
              "the client."}),
};

constexpr node::RuleRow orchestratorRules[] = {
    {"asksStep", "All earlier steps are done: request the next one.",
     "With one step at a time, it is clear what may need compensation.", "Richardson 2018, §4.2.2",
     "In saga {1}, {message.step} is done, and {step[2]} is requested from {3}. | {node} begins "
     "saga {1} for {from}, and requests {step[2]} from {3}. | {node} requests {step[2]} from {3}, "
     "because that is the first unfinished step of saga {1}."},
    routine({"logsStep", "A step is done: log it.",
             "After a crash, the log shows how far the saga got.",
             "Garcia-Molina and Salem 1987, §4",
             "{node} logs that {from} has done {step[2]} of saga {1}.", "", "noSagaLog"}),
    decisive(Usual,
             {"turnsBack", "A step is declined: compensate only the steps before it.",
              "The declined step has changed nothing.", "Garcia-Molina and Salem 1987, §1",
              "{node} starts compensating saga {message.saga}, because {from} has declined "
              "{message.step}.",
              "", "compensatesUnrun"}),
    decisive(Unusual,
             {"givesUpStep", "No attempt of a step has succeeded: compensate it too.",
              "An attempt may have run without a response, or may still run.", "Common practice",
              "{node} starts compensating saga {1}, because {step[2]} has not succeeded by attempt "
              "{3}. That step may have run, so it is compensated too."}),
    {"withdrawsPivot", "No attempt of the pivot has succeeded: ask to withdraw it.",
     "The pivot has no compensation, and only its service knows whether it ran.",
     "Lightcone's addition",
     "{node} asks {2} to withdraw the pivot of saga {1}, because no attempt has reported success. "
     "One of the attempts may have run."},
    decisive(Unusual,
             {"turnsAtPivot", "The pivot is withdrawn: start compensating.",
              "The pivot is now certain never to run.", "Lightcone's addition",
              "{node} starts compensating saga {1}, because {from} has confirmed that the pivot "
              "{message.step} will never run."}),
    {"asksUndo", "The saga has failed: compensate its steps in reverse order.",
     "A later step may rely on an earlier one.", "Garcia-Molina and Salem 1987, §1",
     "{?message.ran}In saga {1}, {message.step} is compensated, and {3} is asked to compensate "
     "{step[2]}. | {node} asks {3} to compensate {step[2]}, the latest step of saga {1} that may "
     "be in effect.",
     "", "forwardCompensation"},
};

constexpr node::RuleRow eventRules[] = {
    {"handsOn", "A step is done: persist it with an event for the next service.",
     "A crash cannot separate the step from its event.", "Richardson 2018, §4.2.1",
     "{node} passes saga {1} on to {2}. That service has the next step.", "", "noSagaLog"},
    {"reportsEnd", "The last step is done: notify the first service.",
     "The client waits for that service's response.", "Richardson 2018, §4.2.1",
     "{node} tells {2} that saga {1} is complete. Its step was the last one."},
    {"handsBack", "A step is refused or compensated: notify the previous service.",
     "The steps are thus compensated in reverse order.", "Richardson 2018, §4.2.1",
     "{node} passes saga {1} back to {2}. Its own step is not in effect, so the previous one must "
     "be compensated.",
     "", "forwardCompensation"},
    decisive(Unusual,
             {"givesUpOwnStep", "No retries left: refuse the step, which needs no compensation.",
              "The earlier steps must not stay open for ever.", "Common practice",
              "{node} abandons {step[2]} of saga {1}, because attempt {3} was the last. The "
              "earlier steps must be compensated.",
              "", "compensatesUnrun"}),
    routine({"repeatsEvent", "An event is not acknowledged: send it again.",
             "No other node would notice that the saga has stalled.", "Richardson 2018, §3.3.7",
             "{node} sends an event to {1} again. No acknowledgement has come within "
             "{parameters.timeout}."}),
    {"withdrawsNext", "The next service does not respond: ask it to withdraw its step.",
     "Only that service knows whether the saga has continued.", "Lightcone's addition",
     "{node} asks {2} to withdraw its step of saga {1}, because no attempt to pass the saga on was "
     "acknowledged. Attempt {3} was the last."},
};

constexpr node::RuleRow serviceRules[] = {
    decisive(
        Usual,
        {"executes", "A new step: execute it, and persist it before reporting it.",
         "Later steps build on this one, so it must survive a crash.",
         "Garcia-Molina and Salem 1987, §1",
         "{?3}{node} commits {step[2]} for saga {1}, and its event requests {step[3]}. It commits "
         "locally, without waiting for the rest of the saga. | {node} commits {step[2]} for saga "
         "{1}. It commits locally, without waiting for the rest of the saga.",
         "", "answersBeforeDurable"}),
    decisive(
        Usual,
        {"declines", "The step is not allowed: decline it, and remember that.",
         "A late duplicate must not succeed after compensation has started.",
         "Garcia-Molina and Salem 1987, §1",
         "{?3}{?write.entry.reason}{node} declines {step[2]} for saga {1}: {=write.entry.reason}. "
         "It changes no data, and will not run this step later either. | {node} declines {step[2]} "
         "for saga {1}. It changes no data, and will not run this step later either."}),
    {"repeatsResult", "Duplicate request: return the recorded result.",
     "Retries are safe only if steps and compensations are idempotent.", "Richardson 2018, §3.3.6",
     "{node} changes nothing for saga {1}, because it has already handled this step. It only "
     "responds.",
     "", "notIdempotent"},
    decisive(Usual,
             {"compensates", "A completed step must be reversed: run its compensation.",
              "The step is committed, so only a new transaction can reverse it.",
              "Garcia-Molina and Salem 1987, §1",
              "{node} compensates {step[2]}, because saga {1} has failed."}),
    decisive(Unusual,
             {"leavesTombstone", "A step that never ran is cancelled: store a tombstone.",
              "The step's request may still be in flight.", "Common practice",
              "{node} cancels {step[2]} of saga {1} with a tombstone, because that step has not "
              "run. The tombstone keeps it from running later.",
              "", "noTombstone compensatesUnrun"}),
    decisive(
        Loss,
        {"losesUpdate",
         "A step overwrites another saga's change without having read it: that update is lost.",
         "Sagas are not isolated from each other, so only a countermeasure prevents this.",
         "Richardson 2018, §4.3.1",
         "{?write.changes.size=1}An update of {write.changes.0.key} is lost, because saga {1} "
         "overwrites a value that it has not read. | An update on {node} is lost, because saga {1} "
         "overwrites a value that it has not read."}),
};

constexpr node::RuleRow failureRules[] = {
    routine({"pausesStep", "Retries are left: back off exponentially, and retry.",
             "Many failures are transient.", "Common practice",
             "{node} will retry {step[2]} of saga {1} after a backoff, because attempt {3} did not "
             "succeed."}),
    {"insists", "The step comes after the pivot: retry until it succeeds.",
     "The pivot has no compensation, so the saga must complete.", "Richardson 2018, §4.3.2",
     "{node} keeps retrying {step[2]}, because saga {1} can no longer be compensated. Attempt {3} "
     "did not succeed.",
     "", "compensatesAfterPivot"},
    {"pausesUndo", "A compensation fails: back off, and retry it.",
     "A saga must not stay half compensated.", "Garcia-Molina and Salem 1987, §6",
     "{node} will retry compensating {step[2]} of saga {1}. This was failure {3} of the "
     "compensation."},
    decisive(Unusual,
             {"parks", "A compensation keeps failing: park the saga for an operator.",
              "The saga can neither complete nor be compensated automatically.",
              "Garcia-Molina and Salem 1987, §6",
              "{node} parks saga {1} for an operator, because every attempt to compensate "
              "{step[2]} has failed."}),
};

constexpr node::RuleRow isolationRules[] = {
    {"respectsLock", "Another saga may still compensate the value: defer the step.",
     "No saga builds on a change that may be reverted.", "Richardson 2018, §4.3",
     "{node} defers {step[2]} of saga {1}, because saga {3} holds a semantic lock. That saga has "
     "changed a value that the step needs, and may still compensate the change.",
     "semanticLock", "readsPastLocks"},
    decisive(Usual,
             {"addsDifference", "The value has changed since it was read: add the difference.",
              "Overwriting would lose the other saga's change.", "Richardson 2018, §4.3",
              "{node} adds {2} for saga {1} instead of overwriting, because another saga has "
              "changed the value.",
              "commutative"}),
    {"rereads", "The value has changed since it was read: decline.",
     "Overwriting would lose the other saga's change.", "Richardson 2018, §4.3",
     "{node} does not overwrite a value for saga {1}. Saga {2} has changed the value since it was "
     "read.",
     "reread"},
    routine({"filesChange", "A value changes: record it in the version file, and replay the file.",
             "One saga's change can then be removed without affecting the others.",
             "Richardson 2018, §4.3.2",
             "{node} records a change by saga {1}. The value is computed from all changes in its "
             "version file.",
             "versionFile"}),
};

constexpr node::RuleRow operatorRules[] = {
    decisive(Unusual,
             {"cancels", "A saga is cancelled in time: abandon its current step.",
              "Until the pivot has run, every step can be compensated.", "Lightcone's addition",
              "{?2}{node} tries to withdraw the pivot of saga {1}, because {from} has cancelled "
              "the saga. | {node} starts compensating saga {1}, because {from} has cancelled it.",
              "mode=orchestrated"}),
    decisive(Unusual,
             {"unparks", "An operator has handled a parked saga: continue compensating.",
              "The saga's earlier steps are still in effect.", "Garcia-Molina and Salem 1987, §6",
              "{node} resumes the parked saga {1}, because {from} has handled it."}),
    decisive(Unusual,
             {"skipsCompensation", "An operator has compensated the step: only record that.",
              "The compensation would reverse the step a second time.",
              "Garcia-Molina and Salem 1987, §6",
              "{node} records {step[2]} of saga {1} as compensated, because an operator has done "
              "that manually. No compensation runs."}),
};

constexpr node::RuleRow bugRules[] = {
    decisive(Unusual,
             {"executesAgain", "A completed step is requested again: execute it again.",
              "With this bug, a retry takes effect twice.", "Lightcone's addition",
              "{node} commits {step[2]} for saga {1} again, although that step is done.",
              "mistake=notIdempotent"}),
    decisive(
        Usual,
        {"executesUnsynced", "A new step: execute it, and report it before it is on disk.",
         "With this bug, a crash can lose a step that the saga builds on.", "Lightcone's addition",
         "{node} reports {step[2]} of saga {1} as done, although that step is not on its disk.",
         "mistake=answersBeforeDurable"}),
    decisive(Unusual,
             {"compensatesNeedlessly", "A step is not in effect: run its compensation anyway.",
              "With this bug, a compensation reverses a change that is not there.",
              "Lightcone's addition",
              "{node} compensates {step[2]} of saga {1}, although that step is not in effect.",
              "mistake=notIdempotent|compensatesUnrun"}),
    decisive(
        Usual,
        {"turnsWithDeclined", "A step has failed for good: compensate it with the steps before it.",
         "With this bug, a step that has changed nothing is compensated.", "Lightcone's addition",
         "{node} starts compensating saga {1}, including the failed step {step[2]}.",
         "mistake=compensatesUnrun"}),
    decisive(
        Unusual,
        {"turnsAfterPivot", "A step after the pivot keeps failing: compensate the saga.",
         "With this bug, the pivot stays in effect while the other steps are compensated.",
         "Lightcone's addition",
         "{node} gives up {step[2]} and starts compensating saga {1}, although the pivot is done.",
         "mistake=compensatesAfterPivot"}),
};

constexpr node::RuleRow tryRules[] = {
    {"failsStep", "An attempt of a step fails: change nothing.",
     "The next attempt then starts from clean data.", "Lightcone's addition",
     "{node} fails at {step[2]} of saga {1}. Attempt {3} changes nothing."},
    {"failsUndo", "A compensation attempt fails: leave the step in effect.",
     "A step counts as compensated only when its compensation succeeds.",
     "Garcia-Molina and Salem 1987, §6",
     "{node} fails to compensate {step[2]} of saga {1}. The step stays in effect for now."},
    {"notesBusy", "A service with a queue responds: note that it is working.",
     "Its other messages are probably queued, and not lost.", "Common practice",
     "{node} notes that {from} is working through its queue."},
    {"holdsRepeat", "Many responses pending, and no sign of loss: wait longer.",
     "Duplicates would only congest a slow link.", "Common practice",
     "{node} waits longer for a response. Its message may still be queued."},
};

constexpr node::RuleRow answerRules[] = {
    {"timesOut", "A request times out: treat its outcome as unknown.",
     "A timeout does not show whether the service has acted.", "Common practice",
     "{node} times out waiting for {2} in saga {1}. It does not know whether that service has "
     "acted."},
    {"asksAgain", "The backoff has elapsed: request the step again.",
     "The service recognises a step that it has done already.", "Common practice",
     "{node} asks {2} again for its step of saga {1}. The backoff before attempt {3} has elapsed."},
    {"asksUndoAgain", "A compensation or withdrawal is unconfirmed: ask again.",
     "The saga cannot end while a step may be in effect.", "Common practice",
     "{node} asks {2} again to compensate or withdraw its step of saga {1}. The saga cannot end "
     "without that response."},
    {"notesUndone", "A compensation is confirmed: record it.",
     "Only then may the previous step be compensated.", "Garcia-Molina and Salem 1987, §1",
     "{node} records that {step[2]} of saga {1} is not in effect. {from} has confirmed it."},
    {"keepsPivot", "Asked to withdraw a pivot that ran: report it as done.",
     "The saga must then run to completion.", "Lightcone's addition",
     "{node} does not withdraw the pivot of saga {1}. The pivot has already run, and cannot be "
     "compensated."},
};

constexpr node::RuleRow outboxRules[] = {
    {"dropsEvent", "An event is acknowledged: remove it from the outbox.",
     "The receiver is now responsible for the saga.", "Richardson 2018, §3.3.7",
     "{node} stops sending an event of saga {message.saga}. {from} has acknowledged it."},
    {"holdsAcknowledgement", "A duplicate event during retries: do not acknowledge it yet.",
     "A crash would lose the retries, so the sender must keep the event.", "Lightcone's addition",
     "{node} does not acknowledge saga {1} yet, because it is still busy with {step[2]}."},
    {"acknowledgesEnd", "The end of a saga is reported again: only acknowledge it.",
     "The first acknowledgement may have been lost.", "Richardson 2018, §3.3.6",
     "{node} acknowledges the end of saga {message.saga} again. It has closed that saga already."},
};

constexpr node::RuleRow settlingRules[] = {
    {"announcesSettled", "No compensation is possible any more: notify the earlier services.",
     "These services still treat their changes as provisional.", "Lightcone's addition",
     "{node} tells the services that the changes of saga {1} are final. The saga is past its point "
     "of no return."},
    {"settles", "A saga's changes are confirmed: mark them as final.",
     "Other sagas can now rely on these values.", "Lightcone's addition",
     "{node} marks the changes of saga {1} as final. That saga can no longer be compensated."},
    {"countsSettled", "A service acknowledges the confirmation: stop resending it.",
     "Once all services have, the saga's records can be deleted.", "Lightcone's addition",
     "{node} records that {from} treats saga {1} as final. Services still to confirm: {2}.",
     "mode=orchestrated"},
};

constexpr node::RuleRow clientRules[] = {
    {"redirects", "Another node owns this saga or value: redirect to it.",
     "Each saga and each value has one owner.", "Lightcone's addition",
     "{node} redirects {from} to {1}. That node is responsible for this request."},
    {"refusesUnknown", "A name or an argument does not match the script: refuse.",
     "A saga must not begin if its steps cannot run.", "Lightcone's addition",
     "{node} refuses the request from {from}. A name or an argument does not match the script."},
    {"repeatsAnswer", "Duplicate of a finished request: repeat the response.",
     "A retry must not take effect a second time.", "Common practice",
     "{node} repeats its response for saga {1}. The request from {from} is a duplicate."},
    {"readsNumber", "A client reads a value: respond immediately, even during a saga.",
     "Sagas block no reader. The response shows whether the value is provisional.",
     "Richardson 2018, §4.3.1",
     "{node} tells {from} that {message.key} is {1}. It waits for no saga."},
    {"reportsStatus", "Asked about a saga: list its known steps.",
     "An operator can find where a saga has stalled.", "Lightcone's addition",
     "{node} sends {from} its status of saga {message.saga}."},
    {"plansFailure", "A service is asked to fail its next step: remember that.",
     "You can then watch a saga being compensated.", "Lightcone's addition",
     "{node} will fail its next step. {from} has requested the failure."},
    {"failsOnRequest", "Failure requested: decline the step, or fail one attempt after the pivot.",
     "A step after the pivot must eventually succeed.", "Lightcone's addition",
     "{node} does not execute {step[2]} of saga {1}, because an operator has asked it to fail this "
     "step."},
    {"refusesCancel", "The saga cannot be compensated from here: refuse to cancel.",
     "Only an orchestrator can cancel, and only before the point of no return.",
     "Lightcone's addition",
     "{node} refuses to cancel saga {message.saga}. It orchestrates no such saga that can still be "
     "compensated."},
    {"refusesUnparked", "The saga is not parked here: refuse to resume or settle it.",
     "No compensation may be skipped by accident.", "Lightcone's addition",
     "{node} refuses the request from {from}. Saga {1} is not parked here."},
};

constexpr node::RuleRow restartRules[] = {
    {"starts", "A node starts: read its values and records from disk.",
     "Whatever a node has reported must survive a crash.", "Garcia-Molina and Salem 1987, §4",
     "{node} loads its state from disk."},
    {"resumesFromLog", "The log has an unfinished saga: resume from its last entry.",
     "Steps are idempotent, so it is safe to request one again.",
     "Garcia-Molina and Salem 1987, §4",
     "{node} resumes saga {1} from its log. The saga was unfinished at the crash.",
     "mode=orchestrated"},
    {"resendsOutbox", "The outbox on disk has events: send them again.",
     "The node may have crashed before it sent them.", "Richardson 2018, §3.3.7",
     "{node} resends its stored events. Unacknowledged events: {1}.", "mode=choreographed"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"A saga", sagaRules, node::Shown::Open},
    {"As the orchestrator", orchestratorRules, node::Shown::Open, "mode=orchestrated"},
    {"From service to service", eventRules, node::Shown::Open, "mode=choreographed"},
    {"As a service", serviceRules, node::Shown::Open},
    {"When an attempt fails", failureRules, node::Shown::Open},
    {"When sagas overlap", isolationRules, node::Shown::Open,
     "semanticLock or commutative or reread or versionFile"},
    {"When an operator steps in", operatorRules, node::Shown::Open},
    {"The injected bug", bugRules, node::Shown::Open},
    {"Failed attempts", tryRules, node::Shown::Folded},
    {"Responses and timeouts", answerRules, node::Shown::Folded, "mode=orchestrated"},
    {"The outbox", outboxRules, node::Shown::Folded, "mode=choreographed"},
    {"The point of no return", settlingRules, node::Shown::Folded},
    {"Clients and operators", clientRules, node::Shown::Folded},
    {"Startup and crashes", restartRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Execute", "", "{from} asks {to} to execute the step {message.step} of saga {message.saga}."},
    {"Compensate", "byHand",
     "{from} tells {to} that an operator has compensated the step {message.step}."},
    {"Compensate", "",
     "{from} asks {to} to compensate the step {message.step}, or to cancel it if it has not run."},
    {"Withdraw", "",
     "{from} asks {to} to cancel the step {message.step}, unless it has already run."},
    {"Done", "post", "{from} has completed the step {message.step}, so {to} is next."},
    {"Done", "", "{from} has completed the step {message.step}, so the saga can continue."},
    {"Failed", "verdict=declined",
     "{from} has declined the step {message.step}, so the earlier steps must be compensated."},
    {"Failed", "verdict=busy",
     "{from} cannot do the step {message.step} yet, because another saga holds a semantic lock."},
    {"Failed", "", "{from} has failed at the step {message.step}. A retry may succeed."},
    {"Undone", "ran", "{from} has compensated the step {message.step}."},
    {"Undone", "",
     "{from} has not run the step {message.step}, so there was nothing to compensate."},
    {"CompensationFailed", "",
     "{from} could not compensate the step {message.step}, which stays in effect."},
    {"Confirm", "",
     "Saga {message.saga} can no longer be compensated, so its changes at {to} are final."},
    {"Confirmed", "", "{from} knows that the changes of saga {message.saga} are final."},
    {"Over", "", "{from} has completed the last step, so {to} can respond to the client."},
    {"Heard", "", "{from} acknowledges an event, so {to} need not resend it."},
    {"Start", "", "{from} starts a saga, and waits for its outcome."},
    {"Get", "", "{from} reads a value, even if a saga is changing it."},
    {"Cancel", "!saga", "{from} asks {to} to fail its next step."},
    {"Cancel", "", "{from} asks to cancel and compensate a running saga."},
    {"Resume", "", "{from} asks to retry a parked compensation."},
    {"Settle", "", "{from} reports that an operator has compensated a parked step."},
    {"Status", "", "{from} asks {to} for the status of a saga."},
};

} // namespace

void describeAlgorithm(node::Pictures& pictures)
{
    node::addAlgorithm(pictures, ruleGroups, meaningRows);
}

} // namespace lightcone::protocols::saga
