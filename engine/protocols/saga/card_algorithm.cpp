#include "engine/node/algorithm_rows.h"
#include "engine/protocols/saga/pictures.h"

namespace lightcone::protocols::saga {
namespace {

constexpr node::RuleRow sagaRules[] = {
    {"begins", "A client starts a saga: log it before its first step.",
     "After a crash, somebody must know what is left to finish or undo.",
     "Garcia-Molina and Salem 1987, §4",
     "{node} begins saga {1} for {from}. It logs the saga before any step runs.", "", "noSagaLog"},
    {"completes", "The last step is done: log the end, and answer.",
     "The client hears of success only when nothing is missing.",
     "Garcia-Molina and Salem 1987, §1",
     "{node} completes saga {1}. All its steps are done, so the client gets its answer."},
    {"endsUndone", "Nothing is left to undo: log the end, and answer.",
     "A saga ends with all of its steps in effect, or with none.",
     "Garcia-Molina and Salem 1987, §1",
     "{node} ends saga {1} as undone. No step is left to undo, so the client hears of the "
     "failure."},
};

constexpr node::RuleRow orchestratorRules[] = {
    {"asksStep", "All earlier steps are done: ask for the next one.",
     "With one step at a time, it knows what may have to be undone.", "Richardson 2018, §4.2.2",
     "{node} asks {3} for step {2} of saga {1}. That is the first step that is not done."},
    {"logsStep", "A step is done: log that.", "After a crash, the log says how far the saga got.",
     "Garcia-Molina and Salem 1987, §4", "{node} logs that {from} has done step {2} of saga {1}.",
     "", "noSagaLog"},
    {"turnsBack", "A step is declined: turn back, and undo only those before it.",
     "The declined step has changed nothing.", "Garcia-Molina and Salem 1987, §1",
     "{node} turns saga {message.saga} back. {from} has declined the step {message.step}.", "",
     "compensatesUnrun"},
    {"givesUpStep", "No try of a step has succeeded: turn back, and undo it too.",
     "A try may have run without an answer, or may still run.", "Common practice",
     "{node} turns saga {1} back. {2} has not reported success, and try {3} was the last. That "
     "step may have run, so it is undone too."},
    {"withdrawsPivot", "No try of the pivot has succeeded: ask to withdraw it.",
     "It cannot be undone, and only its service knows whether it ran.", "Lightcone's addition",
     "{node} asks {2} to withdraw the pivot of saga {1}. No try has reported success, but one may "
     "have run."},
    {"asksUndo", "Turned back: have the steps undone, the newest first.",
     "A later step may rely on an earlier one.", "Garcia-Molina and Salem 1987, §1",
     "{node} asks {3} to undo step {2} of saga {1}. That is the newest step that may be in effect.",
     "", "forwardCompensation"},
};

constexpr node::RuleRow eventRules[] = {
    {"handsOn", "Its step is done: save an event for the next service with it.",
     "A crash cannot separate the step from the news of it.", "Richardson 2018, §4.2.1",
     "{node} hands saga {1} on to {2}. That service has the next step.", "", "noSagaLog"},
    {"reportsEnd", "Its step was the last: tell the first service.", "The client waits there.",
     "Richardson 2018, §4.2.1",
     "{node} tells {2} that saga {1} is complete. Its step was the last one."},
    {"handsBack", "Its step is refused or undone: tell the service before it.",
     "So the steps are undone in reverse.", "Richardson 2018, §4.2.1",
     "{node} hands saga {1} back to {2}. Its own step is not in effect, so the one before must be "
     "undone.",
     "", "forwardCompensation"},
    {"givesUpOwnStep", "Its tries are used up: refuse the step, which needs no undo.",
     "The earlier steps must not stay open for ever.", "Common practice",
     "{node} gives up step {2} of saga {1}. Try {3} was the last.", "", "compensatesUnrun"},
    {"repeatsEvent", "An event is not acknowledged: send it again.",
     "Nobody else would notice that the saga has stopped.", "Richardson 2018, §3.3.7",
     "{node} sends an event to {1} again. No acknowledgement has come within "
     "{parameters.timeout}."},
    {"withdrawsNext", "The next service stays silent: ask it to withdraw its step.",
     "Only that service knows whether the saga has gone on.", "Lightcone's addition",
     "{node} asks {2} to withdraw its step of saga {1}. Try {3} to hand the saga on was the last, "
     "and none was acknowledged."},
};

constexpr node::RuleRow serviceRules[] = {
    {"executes", "A new step: do it, and save it before telling anybody.",
     "Later steps build on it, so a crash must not take it back.",
     "Garcia-Molina and Salem 1987, §1",
     "{node} does step {2} of saga {1}. It commits the step locally, without waiting for the rest "
     "of the saga.",
     "", "answersBeforeDurable"},
    {"declines", "The step is not allowed: decline it, and remember that.",
     "A late copy must not succeed after the saga has turned back.",
     "Garcia-Molina and Salem 1987, §1",
     "{node} declines step {2} of saga {1}. It changes no number, and will not run this step later "
     "either."},
    {"repeatsResult", "Asked again: answer from the record, and do nothing twice.",
     "Retries are safe only if each step and each undo counts once.", "Richardson 2018, §3.3.6",
     "{node} changes nothing for saga {1}. It has settled this step before, so it only answers.",
     "", "notIdempotent"},
    {"compensates", "A step that ran must be undone: run its compensation.",
     "The step is committed, so only a new transaction can reverse it.",
     "Garcia-Molina and Salem 1987, §1",
     "{node} undoes step {2} of saga {1}. The step had run, and the saga has turned back."},
    {"leavesTombstone", "A step that never ran is called off: only bar it for good.",
     "Its request may still be on the way.", "Common practice",
     "{node} bars step {2} of saga {1}. The step has not run, so there is nothing to undo, and now "
     "it never will.",
     "", "noTombstone compensatesUnrun"},
};

constexpr node::RuleRow failureRules[] = {
    {"pausesStep", "Tries are left: pause, longer each time, and try again.",
     "Many failures pass by themselves.", "Common practice",
     "{node} will try step {2} of saga {1} again after a pause. Try {3} has brought no success."},
    {"insists", "The step comes after the pivot: try until it succeeds.",
     "The pivot cannot be undone, so the only way out is forward.", "Richardson 2018, §4.3.2",
     "{node} keeps trying step {2} of saga {1}. Try {3} has brought no success, but the saga can "
     "no longer turn back.",
     "", "compensatesAfterPivot"},
    {"pausesUndo", "A compensation fails: pause, and try it again.",
     "A saga must not stay half undone.", "Garcia-Molina and Salem 1987, §6",
     "{node} will try to undo step {2} of saga {1} again. That was failure {3} of the "
     "compensation."},
    {"parks", "A compensation keeps failing: park the saga for a person.",
     "It can go neither forward nor back by itself.", "Garcia-Molina and Salem 1987, §6",
     "{node} parks saga {1} for a person. The compensation of step {2} has failed at each of its "
     "tries."},
};

constexpr node::RuleRow isolationRules[] = {
    {"respectsLock", "Another saga may still undo the number: do not touch it yet.",
     "Nobody builds on a change that may vanish.", "Richardson 2018, §4.3",
     "{node} puts off step {2} of saga {1}. Saga {3} has changed a number that it needs, and may "
     "still undo that.",
     "semanticLock", "readsPastLocks"},
    {"addsDifference", "The number has changed since it was read: add the difference.",
     "Overwriting would lose the other saga's change.", "Richardson 2018, §4.3",
     "{node} adds {2} for saga {1} instead of overwriting. Another saga has changed the number "
     "since it was read.",
     "commutative"},
    {"rereads", "The number has changed since it was read: decline.",
     "Overwriting would lose the other saga's change.", "Richardson 2018, §4.3",
     "{node} does not overwrite a number for saga {1}. It has not read what saga {2} did to it.",
     "reread"},
    {"filesChange", "A number changes: file the change, and replay the file.",
     "One saga's change can then be taken out without harm to the others.",
     "Richardson 2018, §4.3.2",
     "{node} files a change of saga {1}. The number follows from all changes in its file.",
     "versionFile"},
};

constexpr node::RuleRow tryRules[] = {
    {"failsStep", "A try of a step fails: change nothing.",
     "The next try then starts from clean data.", "Lightcone's addition",
     "{node} fails at step {2} of saga {1}. The script lets try {3} fail, and nothing changes."},
    {"failsUndo", "A try of a compensation fails: leave the step in effect.",
     "A step counts as undone only when it is.", "Garcia-Molina and Salem 1987, §6",
     "{node} fails to undo step {2} of saga {1}. The step stays in effect for now."},
    {"holdsRepeat", "Much is unanswered, and nothing shows a loss: wait longer.",
     "Copies would only clog a slow link.", "Common practice",
     "{node} waits longer for an answer. Its message may still stand in a queue."},
};

constexpr node::RuleRow answerRules[] = {
    {"timesOut", "No answer comes in time: take the result for unknown.",
     "Silence does not say whether the service has acted.", "Common practice",
     "{node} has no answer from {2} for saga {1} in time. It cannot tell whether that service has "
     "acted."},
    {"asksAgain", "The pause is over: ask for the step again.",
     "The service recognises a step that it has done already.", "Common practice",
     "{node} asks {2} again for its step of saga {1}. The pause before try {3} is over."},
    {"asksUndoAgain", "An undo or a withdrawal is not confirmed: ask again.",
     "The saga cannot end while a step may be in effect.", "Common practice",
     "{node} asks {2} again to take back its step of saga {1}. The saga cannot end without that "
     "answer."},
    {"notesUndone", "An undo is confirmed: note that.",
     "Only then may the step before it be undone.", "Garcia-Molina and Salem 1987, §1",
     "{node} notes that step {2} of saga {1} is not in effect. {from} has confirmed that."},
    {"keepsPivot", "Asked to withdraw a pivot that ran: answer that it is done.",
     "The saga must then go forward.", "Lightcone's addition",
     "{node} does not withdraw the pivot of saga {1}. It has run already, and cannot be undone."},
    {"turnsAtPivot", "The pivot is withdrawn: turn back.",
     "Now it is certain that the pivot never runs.", "Lightcone's addition",
     "{node} turns saga {1} back. {from} has confirmed that the pivot never runs."},
};

constexpr node::RuleRow outboxRules[] = {
    {"dropsEvent", "An event is acknowledged: take it out of the outbox.",
     "Its receiver is responsible from here on.", "Richardson 2018, §3.3.7",
     "{node} stops sending an event of saga {message.saga}. {from} has acknowledged it."},
    {"holdsAcknowledgement", "An event comes again while its step is tried: do not answer yet.",
     "A crash would lose the tries, so the sender must keep the event.", "Lightcone's addition",
     "{node} does not acknowledge saga {1} yet. It is still busy with step {2}."},
    {"acknowledgesEnd", "The end of a saga is told again: only acknowledge it.",
     "The first acknowledgement may be lost.", "Richardson 2018, §3.3.6",
     "{node} acknowledges the end of saga {message.saga} again. It has closed that saga already."},
};

constexpr node::RuleRow settlingRules[] = {
    {"announcesSettled", "The saga can no longer turn back: tell the earlier services.",
     "They still take their changes for provisional.", "Lightcone's addition",
     "{node} tells the services that the changes of saga {1} stay. The saga is past its point of "
     "no return."},
    {"settles", "Told that a saga's changes stay: mark them as final.",
     "Other sagas can now rely on these numbers.", "Lightcone's addition",
     "{node} takes the changes of saga {1} for final. That saga can no longer be undone."},
    {"countsSettled", "A service confirms that the changes stay: stop telling it.",
     "When all know, the saga's records may go.", "Lightcone's addition",
     "{node} notes that {from} takes saga {1} for final. Services still to confirm: {2}.",
     "mode=orchestrated"},
};

constexpr node::RuleRow clientRules[] = {
    {"redirects", "Another node has this saga or number: name it.",
     "Each saga and each number has one home.", "Lightcone's addition",
     "{node} sends {from} on to {1}. That node is in charge of this request."},
    {"refusesUnknown", "A name or an argument does not fit the script: refuse.",
     "A saga must not begin if its steps cannot run.", "Lightcone's addition",
     "{node} refuses the request of {from}. A name or an argument does not fit the script."},
    {"repeatsAnswer", "An answered request comes again: repeat the answer.",
     "A retry must not take effect a second time.", "Common practice",
     "{node} repeats its answer about saga {1}. It has had this request from {from} before."},
    {"readsNumber", "A client reads a number: answer at once, even during a saga.",
     "Sagas block no reader. The answer says whether it may still be undone.",
     "Richardson 2018, §4.3.1",
     "{node} tells {from} that {message.key} is {1}. It waits for no saga."},
    {"reportsStatus", "Asked about a saga: list the steps that it knows.",
     "A person can find where a saga has stopped.", "Lightcone's addition",
     "{node} tells {from} what it knows of saga {message.saga}."},
    {"cancels", "A saga is cancelled in time: give up its current step.",
     "Until the pivot has run, everything can be undone.", "Lightcone's addition",
     "{node} gives up saga {1}. {from} has cancelled it.", "mode=orchestrated"},
    {"plansFailure", "A service is told to fail its next step: remember that.",
     "People can then watch a saga turn back.", "Lightcone's addition",
     "{node} will fail its next step. {from} has asked for that."},
    {"failsOnRequest",
     "It was told to fail this step: decline it, or fail one try after the pivot.",
     "A step after the pivot must succeed in the end.", "Lightcone's addition",
     "{node} does not do step {2} of saga {1}. A person has told it to fail this step."},
    {"refusesCancel", "It cannot turn that saga back: refuse to cancel.",
     "Only an orchestrator can, and only before the point of no return.", "Lightcone's addition",
     "{node} refuses to cancel saga {message.saga}. It directs no such saga that could still turn "
     "back."},
    {"unparks", "A person has seen to a parked saga: go on undoing.",
     "Its earlier steps are still in effect.", "Garcia-Molina and Salem 1987, §6",
     "{node} takes up the parked saga {1} again. {from} has seen to it."},
    {"skipsCompensation", "A person has undone the step: only record that.",
     "The compensation would undo it a second time.", "Garcia-Molina and Salem 1987, §6",
     "{node} records step {2} of saga {1} as undone. A person has done that, so no compensation "
     "runs."},
    {"refusesUnparked", "The saga is not parked here: refuse to resume or settle it.",
     "No compensation may be skipped by accident.", "Lightcone's addition",
     "{node} refuses the request of {from}. Saga {1} is not parked here."},
};

constexpr node::RuleRow restartRules[] = {
    {"starts", "A node starts: read its numbers and records from disk.",
     "What it has told others still holds after a crash.", "Garcia-Molina and Salem 1987, §4",
     "{node} starts from what its disk holds."},
    {"resumesFromLog", "The log has an open saga: go on from its last entry.",
     "Steps count once, so it is safe to ask for one again.", "Garcia-Molina and Salem 1987, §4",
     "{node} takes up saga {1} from its log. The saga was open at the crash.", "mode=orchestrated"},
    {"resendsOutbox", "The outbox on disk has events: send them again.",
     "The crash may have come before they left.", "Richardson 2018, §3.3.7",
     "{node} sends its saved events again. Without an acknowledgement: {1}.", "mode=choreographed"},
};

constexpr node::GroupRow ruleGroups[] = {
    {"A saga", sagaRules, node::Shown::Open},
    {"As the orchestrator", orchestratorRules, node::Shown::Open, "mode=orchestrated"},
    {"From service to service", eventRules, node::Shown::Open, "mode=choreographed"},
    {"As a service", serviceRules, node::Shown::Open},
    {"When a try does not succeed", failureRules, node::Shown::Open},
    {"When sagas overlap", isolationRules, node::Shown::Open,
     "semanticLock or commutative or reread or versionFile"},
    {"Failed tries", tryRules, node::Shown::Folded},
    {"Answers and silence", answerRules, node::Shown::Folded, "mode=orchestrated"},
    {"The outbox", outboxRules, node::Shown::Folded, "mode=choreographed"},
    {"The point of no return", settlingRules, node::Shown::Folded},
    {"Clients and operators", clientRules, node::Shown::Folded},
    {"Starts and crashes", restartRules, node::Shown::Folded},
};

constexpr node::MeaningRow meaningRows[] = {
    {"Execute", "", "{from} asks {to} to do the step {message.step} of saga {message.saga}."},
    {"Compensate", "byHand", "{from} tells {to} that a person has undone the step {message.step}."},
    {"Compensate", "",
     "{from} asks {to} to undo the step {message.step}, or to bar it if it has not run."},
    {"Withdraw", "", "{from} asks {to} to bar the step {message.step}, unless it has run already."},
    {"Done", "post", "{from} has done the step {message.step}, so it is the turn of {to}."},
    {"Done", "", "{from} has done the step {message.step}, so the saga can go on."},
    {"Failed", "verdict=declined",
     "{from} will never do the step {message.step}, so the earlier steps must be undone."},
    {"Failed", "verdict=busy",
     "{from} cannot do the step {message.step} yet, because another saga holds a semantic lock."},
    {"Failed", "", "{from} has failed at the step {message.step}. Another try may succeed."},
    {"Undone", "ran", "{from} has undone the step {message.step}."},
    {"Undone", "", "{from} has not run the step {message.step}, so there was nothing to undo."},
    {"CompensationFailed", "",
     "{from} could not undo the step {message.step}, which stays in effect."},
    {"Confirm", "",
     "Saga {message.saga} can no longer turn back, so its changes at {to} are final."},
    {"Confirmed", "", "{from} knows that the changes of saga {message.saga} are final."},
    {"Over", "", "{from} has done the last step, so {to} can answer the client."},
    {"Heard", "", "{from} has dealt with an event, so {to} need not send it again."},
    {"Start", "", "{from} asks for a saga, and waits to hear how it ends."},
    {"Get", "", "{from} asks for a number, even if a saga is changing it."},
    {"Cancel", "!saga", "{from} asks {to} to fail its next step."},
    {"Cancel", "", "{from} asks to undo a saga that is still going forward."},
    {"Resume", "", "{from} asks to try a parked compensation again."},
    {"Settle", "", "{from} reports that a person has undone a parked step."},
    {"Status", "", "{from} asks what {to} knows of a saga."},
};

} // namespace

void describeAlgorithm(node::Pictures& pictures)
{
    node::addAlgorithm(pictures, ruleGroups, meaningRows);
}

} // namespace lightcone::protocols::saga
