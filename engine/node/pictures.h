#pragma once

#include <cstdint>
#include <string>
#include <vector>

/// The part of a protocol's card that tells the views how to draw and label the protocol. It refers
/// to fields by path and changes no type, so it is not part of the fingerprint that nodes compare.
/// See resources/manual/reference/pictures.md.
///
/// A *path* consists of steps separated by dots: "progress.n2.flow". The step "size" counts a
/// container's elements, and "last" is its last element. "parameters.x" reads a parameter, and
/// "member" reads the node's fixed role.
///
/// A *condition* consists of terms joined by " and ". Examples of terms are "granted", "!entries",
/// "role=leader|candidate" and "member!=monitor". A bare path holds unless its value is false,
/// zero, none or empty. The empty condition always holds.
namespace lightcone::node {

/// How the views emphasise a message or a fact.
enum class Voice : std::uint8_t {
    Plain,
    Routine, ///< a heartbeat: faint, and folded where nothing else happens
    Consent, ///< green
    Refusal, ///< red; a message is also labelled "refused", with its step's reason
};

/// A label for the item `name`, used while the condition `when` holds. Among rows with the same
/// name, the first match wins.
struct WordsCard
{
    std::string name;
    std::string when;
    /// The label, in which "{path}" stands for a value. Text after ", " or ": " is omitted when
    /// space is short.
    std::string words;
    Voice voice = Voice::Plain;
};

/// Tells a board where to find one of the values that it draws.
struct FieldCard
{
    std::string meaning; ///< a key that the board defines: "next"
    std::string path; ///< "nextIndex"
};

struct BoardCard
{
    std::string kind; ///< "logs", "ballots", "transaction", "steps", "keys", "replicas", "queues"
    std::string when{}; ///< a condition on the parameters
    std::vector<FieldCard> fields{};
};

/// An arrow that shows how data flows between nodes.
struct LineCard
{
    std::string from; ///< a condition on a node
    std::string to;
    std::string when{}; ///< a condition on the parameters
};

/// A kind of episode that only this protocol has, such as a transaction in doubt.
struct EpisodeCard
{
    std::string name; ///< "inDoubt"
    std::string when{}; ///< a condition on the parameters
    std::vector<FieldCard> fields{}; ///< the paths, conditions and texts that define the episode
};

/// A kind of stall: an interval in which the protocol cannot serve some requests, for one reason.
/// Examples are a missing majority, and writes that wait for a backup.
struct StallCard
{
    std::string name; ///< "noMajority"
    std::string when{}; ///< a condition on the parameters
    std::vector<FieldCard> fields{}; ///< the conditions, waits and texts that define the stall
};

/// A request that the window offers as a button for the selected node.
struct OfferCard
{
    std::string words; ///< the button's label: "Transfer leadership"
    std::string when; ///< a condition on the selected node
    std::string request; ///< as in a scenario; "{node}" stands for the selected node
    std::string to{}; ///< a condition on the receiving node; empty: the client chooses
};

/// The client load with which a new run demonstrates the protocol. Trace files do not store this.
struct TrafficCard
{
    std::string when; ///< a condition on the parameters; the first matching row wins
    std::string words; ///< a sentence that describes what the clients do
    std::string load; ///< further settings of the `load` line: "keys=64"
    std::uint32_t rate = 20; ///< requests per second
    std::string settings{}; ///< client settings for the `cluster` line
};

/// A counter that the overview draws as bars on the lanes of the matching nodes.
struct MeterCard
{
    std::string words; ///< the label after the node's name: "queue"
    std::string nodes; ///< a condition on the fixed role and the parameters
    std::string kind; ///< "received", "waiting" or "awaited"
    std::vector<std::string> names{}; ///< the message types or the waits to count
};

/// Names the events that exercise an invariant. The invariant only counts as checked if the run
/// contains such events. Without an EvidenceCard, every step exercises the invariant.
struct EvidenceCard
{
    std::string invariant;
    std::string when{}; ///< a condition on the parameters; only terms with "=" and "!="
    /// Message types, which count when delivered, and request names, which count when done. If the
    /// list is empty, every step counts.
    std::vector<std::string> events{};
};

/// Describes one kind of wait. A Mark refers to this card through its member `what`.
struct WaitCard
{
    std::string name; ///< "votes"
    /// A clause in the past tense: "{node} waited for the votes of {peers}". The placeholders
    /// {subject} and {other} stand for the numbers of the mark's subjects.
    std::string words;
    /// The types of the messages and responses involved. Only the loss or delay of these types can
    /// explain the wait. An empty list means all types.
    std::vector<std::string> messages{};
    bool isLock = false; ///< true if waitsBehind() means a lock; false for a queue
};

/// Describes one kind of round, such as Raft's election. See Marker::beginsRound().
struct RoundCard
{
    std::string name; ///< the name of the marks' subject: "votes"
    std::string request; ///< the type of the message that asks the peers: "RequestVote"
    /// The path of the round's number in a request: "term". If the request carries several
    /// entries, this is the number of the first entry. "prevLogIndex+1" adds one to the field.
    std::string number;
    /// The round's name above the lanes: "RequestVote, term {1}". The placeholders are the number
    /// {1}, paths that start with "message", and the round's {entry}.
    std::string title;
    /// Says briefly how many voters count, {1}, of how many, {2}: "{1} of {2} votes".
    std::string tally;
    std::string entries{}; ///< the path of a request's entries, if each entry has its own round
    std::string when{}; ///< a condition on the parameters; the first matching row wins
    /// True if a mark also applies to all open rounds with a lower number, as in a log.
    bool isCumulative = false;
    bool endsWithRole = false; ///< true if a node that changes its role abandons the round
    /// Says what the round's owner has heard while the round is open, {1}, and its quorum, {2}:
    /// "{node} has {1} of the {2} votes it needs". If the text is empty, the round counts replies.
    std::string needs{};
    /// Explains a round that its owner has won, in which {peers} are the voters that counted:
    /// "{peers} promise". The placeholders of `needs` work too.
    std::string won{};
};

/// How much a rule matters to a reader. The highest rule that a step applies names the step.
enum class Rank : std::uint8_t {
    Routine, ///< bookkeeping, such as answering a heartbeat
    Notable, ///< progress towards a decision, such as a vote
    Decisive, ///< an outcome: elected, committed, overwritten, aborted
};

/// Classifies the outcome of a decisive rule. Under load, only outcomes other than Usual are
/// listed.
enum class Decision : std::uint8_t {
    Usual, ///< a healthy cluster under load decides this all the time, such as a commit
    Unusual, ///< such as a new leader, or a transaction in doubt
    Loss, ///< data is discarded; a step with several decisive rules names a loss first
};

/// One rule of the algorithm. The protocol calls Marker::applies() with the rule's name wherever
/// the code follows the rule.
struct RuleCard
{
    std::string name; ///< "refusesOlderLog"
    std::string text; ///< condition and action: "The candidate's log is older: refuse."
    std::string purpose; ///< the reason: "Otherwise a leader could lack a committed entry."
    std::string source; ///< the section of the paper: "Thesis §3.6.1"
    /// The narration of a step that applies the rule, in the present tense. The first sentence
    /// becomes the step's title. The placeholders are {node}, {from} (the sender or the client),
    /// the mark's values {1}, {2} and {3}, and paths that start with "message" (which also covers a
    /// request), "before", "after" or "parameters". resources/manual/reference/marks.md has more.
    std::string told;
    std::string when{}; ///< a condition on the parameters
    std::vector<std::string> mistakes{}; ///< the injected bugs that break the rule
    Rank rank = Rank::Notable; ///< all rules of a folded group are routine, whatever their rank
    Decision decision = Decision::Usual; ///< only for Rank::Decisive
};

struct RuleGroupCard
{
    std::string title; ///< "When asked for a vote"
    std::vector<RuleCard> rules;
    std::string when{}; ///< a condition on the parameters
    bool isFolded = false; ///< true for groups beyond the core: snapshots, membership, rescue
};

/// The chains of steps and the initial values that the parameters define for the board "steps".
/// Members are identified by name.
struct StepPlans
{
    struct Step
    {
        std::string name;
        std::string member{};
        bool isUndoable = false;
        bool isPivot = false;
    };
    struct Chain
    {
        std::string type;
        std::vector<Step> steps{};
    };
    struct InitialValue
    {
        std::string member;
        std::string key;
        std::string value;
    };
    std::vector<Chain> chains{};
    std::vector<InitialValue> values{};
};

struct Pictures
{
    std::vector<BoardCard> boards{}; ///< the first matching board is shown first
    std::vector<WordsCard> messages{}; ///< labels by the type of a message, request or reply
    /// Labels by enumerator or fixed role; an empty name matches all.
    std::vector<WordsCard> roles{};
    std::vector<WordsCard> fields{}; ///< display names by path; empty `words` hide the field
    std::vector<WordsCard> facts{}; ///< summaries of a node's state for its card; `name` is unused
    std::vector<LineCard> lines{};
    std::vector<EpisodeCard> episodes{};
    std::vector<OfferCard> offers{};
    std::vector<EvidenceCard> evidence{};
    std::vector<WaitCard> waits{};
    /// The reply types that report a failure, with a label: "aborted"
    std::vector<WordsCard> failures{};
    std::vector<RuleGroupCard> algorithm{};
    /// A sentence that explains each type of message or request. The sentence may contain {from}
    /// and {to}.
    std::vector<WordsCard> meanings{};
    std::vector<TrafficCard> traffic{};
    std::vector<MeterCard> meters{}; ///< each node gets the first matching meter
    /// The protocol's parser for the `plan` text of its board "steps". The parser must accept any
    /// text. Trace files do not store this.
    StepPlans (*parseStepPlans)(const std::string& text) = nullptr;
    /// The rules' short texts, for the boxes of the message diagram. `name` is a rule's name,
    /// `when` a condition on the parameters, and `words` a short template like RuleCard::told:
    /// {"grantsVote", "", "votes {from}"}. The template may also contain the log {entry} that the
    /// step changed, and paths that start with "write". A rule gets the first of its rows whose
    /// values are all known.
    std::vector<WordsCard> milestones{};
    /// The requests that menus offer first. `name` is a request's name, `when` a condition on the
    /// parameters, and `words` the request as in a scenario: {"propose", "mode=single", "propose
    /// blue"}. A request that has rows is offered only where one of its rows matches.
    std::vector<WordsCard> examples{};
    std::vector<RoundCard> rounds{};
    std::vector<StallCard> stalls{}; ///< where several apply at once, the earlier row wins

    [[nodiscard]] bool empty() const
    {
        return boards.empty() && messages.empty() && roles.empty() && fields.empty()
            && facts.empty() && lines.empty();
    }
};

} // namespace lightcone::node
