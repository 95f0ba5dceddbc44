#include "engine/real/logs/summary/reason_phrases.h"

#include "engine/real/logs/input/pattern.h"

namespace lightcone::real::logs {
namespace {

Pattern compilePhrase(const std::string& source)
{
    return Pattern::compile("(?i)" + source, Pattern::Anchors::Text).value();
}

std::string_view firstSentenceOf(std::string_view text)
{
    return text.substr(0, 400).substr(0, text.find('\n'));
}

/// Returns true if the process was asked to end, or says that it ends as a whole.
bool mentionsStopRequest(std::string_view text)
{
    thread_local auto words = compilePhrase(
        R"(\b(?:received|caught|got) (?:signal\W+)?(?:sigterm|sigint|shutdown signal|)"
        R"((?<=signal |signal: )(?:15|terminated|interrupt)\b|\w+ shutdown request)|)"
        R"(\buser requested shutdown|^\W*shut ?down (?:the )?(?:broker|server|node) because|)"
        R"(\bdatabase system is shut down|\bexiting master process\b)");
    return words.search(firstSentenceOf(text));
}

} // namespace

bool mentionsTimerExpiry(std::string_view text, bool isCampaign)
{
    thread_local auto ranOut = compilePhrase(
        R"(time[ds][ _-]?out|time(?:r|[ _]?out)[ _](?:\(\S+\) )?(?:has |is |was )?)"
        R"((?:reached|expir|elapsed|fire[ds]|occurr|trigger|ran out|exceeded)|)"
        R"((?<!with |(?<!due) to |new |next |random |_election_)time[ _]?out\b(?! now| is| of| (?:re)?started(?! (?:an? |new )*elect)|\W{0,3}\d|[=(]|\.\w)|)"
        R"((?:\bno|missed|missing|(?:not|n't) (?:receive|hear)d?(?: an?y?)?) (?:leader )?heart ?beat|)"
        R"((?:\b(?:seen|saw|heard from) no|(?:not|n't) (?:seen|heard from)(?: an?y?| the)?) )"
        R"((?:leader|primary|master)|\bno (?:leader|primary|master) (?:for|in|within) (?!term)|)"
        R"(超时(?!时间))");
    thread_local auto ofElection =
        compilePhrase(R"(^(?!.*(?:set\b|setting|config|random|rpc|send|request|fail|error|重置)))"
                      R"(.*(?:elect|heart ?beat|leader|timer|选举|心跳))");
    thread_local auto sets = compilePhrase(R"(\b(?:re)?set(?:s|ting)? (?:\w+ ){0,2}\w*time)");
    text = firstSentenceOf(text);
    if (!ranOut.search(text)) {
        return false;
    }
    const bool isSetting = sets.search(text) && sets.group(0U).data() < ranOut.group(0U).data();
    return !isSetting && (isCampaign || ofElection.search(text));
}

bool mentionsAbort(std::string_view text)
{
    thread_local auto words =
        compilePhrase(R"(\baborting now\b|\bprocess \(PID \d+\) was terminated by signal\b)");
    return words.search(firstSentenceOf(text));
}

bool mentionsShutdown(std::string_view text)
{
    thread_local auto words = compilePhrase(
        R"(^(?!.*(?:peer|client|connection|error|fail|wait|handler)).*)"
        R"((?:shutting down(?: gracefully|(?: the)?(?: raft)? (?:node|server)(?: ?\S*\d)?)?\W*$|)"
        R"(shutdown (?:signal received|complete)))");
    return words.search(firstSentenceOf(text)) || mentionsStopRequest(text);
}

bool mentionsProcessShutdown(std::string_view text)
{
    thread_local auto words =
        compilePhrase(R"((?:^\W*|\b(?:server|node|system)(?: ?\S*\d)?:? (?:is )?)shutting down|)"
                      R"(shutting down(?: the)?(?: raft)? (?:node|server))");
    return words.search(firstSentenceOf(text)) || mentionsStopRequest(text);
}

bool mentionsLostQuorum(std::string_view text)
{
    thread_local auto words =
        compilePhrase(R"(\b(?:lost|no|without|can(?:no|')t (?:see|reach)) (?:the |a |its )?)"
                      R"((?:quorum|majority)|quorum lost)");
    return words.search(firstSentenceOf(text));
}

bool mentionsReason(std::string_view text)
{
    thread_local auto words = compilePhrase(
        R"(\b(?:because|due to|since(?! \d)|reason\W+\w|(?:higher|newer|greater|larger)[ _]term))");
    return words.search(firstSentenceOf(text));
}

bool mentionsProblem(std::string_view text)
{
    thread_local auto words = compilePhrase(
        R"(error|exception|fail(?!over)|fatal|panic|\bwarn|timed[ _-]?out|expired|\blost\b|unreach|)"
        R"(refused|denied|cannot|can't|could ?n[o']t|unable|not (?:reach|respond|avail)|disconnect|)"
        R"(reset by peer|\b(?:down|dead|oom|slow|killed|stopping|stopped|exited|signal)\b|)"
        R"(out of memory|no space|失败|超时(?!时间))");
    return words.search(firstSentenceOf(text));
}

bool mentionsRefusedConnection(std::string_view text)
{
    thread_local auto words = compilePhrase("connection refused");
    return words.search(firstSentenceOf(text));
}

} // namespace lightcone::real::logs
