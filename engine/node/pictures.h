#pragma once

#include <cstdint>
#include <string>
#include <vector>

/// What a card tells the pictures. It names fields by path and changes no type, so it is no part of
/// the fingerprint that nodes compare. resources/manual/reference/pictures.md is its manual.
///
/// A *path* has steps between dots: "progress.n2.flow". The step "size" counts a container, and
/// "last" is its last element. "parameters.x" reads a parameter, and "member" the fixed role.
/// A *condition* has terms between " and ": "granted", "!entries", "role=leader|candidate",
/// "member!=monitor". A path alone holds unless its value is false, zero, none or empty. The empty
/// condition always holds.
namespace lightcone::node {

/// What a message or a fact means for the story.
enum class Voice : std::uint8_t {
    Plain,
    Routine, ///< a heartbeat: faint, and folded where nothing else happens
    Consent, ///< green
    Refusal, ///< red; a message then says "refused" and its step's reason
};

/// The words for something while a condition holds. Of several with one name, the first counts.
struct WordsCard
{
    std::string name;
    std::string when;
    /// "{path}" stands for a value. What follows ", " or ": " is left out where room is short.
    std::string words;
    Voice voice = Voice::Plain;
};

/// Where a board finds one of the things that it draws.
struct FieldCard
{
    std::string meaning; ///< one of the board's words: "next"
    std::string path; ///< "nextIndex"
};

struct BoardCard
{
    std::string kind; ///< "logs", "ballots", "transaction", "steps", "keys", "replicas", "queues"
    std::string when{}; ///< about the parameters
    std::vector<FieldCard> fields{};
};

/// A way that data takes.
struct LineCard
{
    std::string from; ///< a condition about a node
    std::string to;
    std::string when{}; ///< about the parameters
};

/// A kind of episode that only this protocol has, such as a transaction in doubt.
struct EpisodeCard
{
    std::string name; ///< "inDoubt"
    std::string when{}; ///< about the parameters
    std::vector<FieldCard> fields{}; ///< the paths, conditions and words that define it
};

/// A request that a selected node offers.
struct OfferCard
{
    std::string words; ///< on the button: "Hand over"
    std::string when; ///< a condition about the selected node
    std::string request; ///< as in a scenario; "{node}" stands for the selected node
    std::string to{}; ///< a condition about the node that gets it; empty: as the client chooses
};

/// The traffic that shows a protocol's point in a new run. Files do not store this.
struct TrafficCard
{
    std::string when; ///< about the parameters; the first row that holds counts
    std::string words; ///< a sentence on what the clients do
    std::string load; ///< further settings of the `load` line: "keys=64"
    std::uint32_t rate = 20; ///< requests a second
    std::string settings{}; ///< of the clients, for the `cluster` line
};

/// What the overview counts on the lanes of some nodes.
struct MeterCard
{
    std::string words; ///< after the node's name: "queue"
    std::string nodes; ///< a condition about the fixed role and the parameters
    std::string kind; ///< "received", "waiting" or "awaited"
    std::vector<std::string> names{}; ///< the types of the messages, or the waits
};

/// What puts an invariant to the test. An invariant without such a row is tested by every step.
struct EvidenceCard
{
    std::string invariant;
    std::string when{}; ///< about the parameters; only terms with "=" and "!="
    /// Types of messages that were delivered, and names of requests that were done. Empty: steps.
    std::vector<std::string> events{};
};

/// What a mark's `what` means.
struct WaitCard
{
    std::string name; ///< "votes"
    /// A clause in the past tense. It may name {node}, {peers}, and the number of the {subject} or
    /// of the {other} one.
    std::string words;
    /// The types of the questions and the answers. Only their fate explains the wait. Empty: any.
    std::vector<std::string> messages{};
    bool isLock = false; ///< otherwise a wait behind another subject is a queue
};

/// One rule of the algorithm. The code names it with Marker::applies() where it follows it.
struct RuleCard
{
    std::string name; ///< "refusesOlderLog"
    std::string text; ///< when and then: "The candidate's log is older: refuse."
    std::string purpose; ///< what for: "Otherwise a leader could lack a committed entry."
    std::string source; ///< the section of the paper: "Thesis §3.6.1"
    /// What the node did, in the present tense. The first sentence is the step's title. It may name
    /// {node}, {from} (the sender or the client), the values {1}, {2} and {3} of the mark, and
    /// paths below "message" (also a request), "before", "after" and "parameters".
    std::string told;
    std::string when{}; ///< about the parameters
    std::vector<std::string> mistakes{}; ///< the known mistakes that break it
};

struct RuleGroupCard
{
    std::string title; ///< "When asked for a vote"
    std::vector<RuleCard> rules;
    std::string when{}; ///< about the parameters
    bool isFolded = false; ///< it is beyond the core: snapshots, membership, rescue
};

/// What the parameters plan for the board "steps". Members go by their names.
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
    std::vector<BoardCard> boards{}; ///< the first whose condition holds is shown first
    std::vector<WordsCard> messages{}; ///< by the type of a message, request or reply
    std::vector<WordsCard> roles{}; ///< by enumerator or fixed role; an empty name fits all
    std::vector<WordsCard> fields{}; ///< by path: its shown name; empty words hide it
    std::vector<WordsCard> facts{}; ///< what a node's card says of its state; the name is unused
    std::vector<LineCard> lines{};
    std::vector<EpisodeCard> episodes{};
    std::vector<OfferCard> offers{};
    std::vector<EvidenceCard> evidence{};
    std::vector<WaitCard> waits{};
    std::vector<WordsCard> failures{}; ///< by type: the replies that report a failure, "aborted"
    std::vector<RuleGroupCard> algorithm{};
    /// By the type of a message or a request: a sentence on what it means. It may name {from} and
    /// {to}.
    std::vector<WordsCard> meanings{};
    std::vector<TrafficCard> traffic{};
    std::vector<MeterCard> meters{}; ///< a node has the first that fits it
    /// The protocol's own parser of the `plan` of its board "steps". It must accept any text. Files
    /// do not store this.
    StepPlans (*parseStepPlans)(const std::string& text) = nullptr;

    [[nodiscard]] bool empty() const
    {
        return boards.empty() && messages.empty() && roles.empty() && fields.empty()
            && facts.empty() && lines.empty();
    }
};

} // namespace lightcone::node
