#include "engine/kv/repeats.h"

#include "engine/kv/backoff.h"

#include <algorithm>
#include <iterator>

namespace lightcone::kv {

namespace {

/// Returns true if less than `length` has passed since `since`. Returns false if the clock was set
/// back.
bool isWithin(Duration length, Instant since, Instant now)
{
    return now >= since && now - since < length;
}

void slowProbes(OpenQuestions& questions)
{
    // The backoff is small, so that a peer that returns is noticed soon.
    constexpr std::uint32_t maxDoublings = 3;
    questions.doublings = std::min(questions.doublings + 1, maxDoublings);
}

bool isIdle(const OpenQuestions& questions)
{
    return questions.open.empty() && questions.doublings == 0;
}

} // namespace

void Repeats::send(Key key, NodeId peer, Instant now, Load load, bool isRepeat)
{
    constexpr std::uint64_t aroundContent = 32;
    if (load.operations * (aroundContent + load.bytes) <= Feed::little && !to.contains(peer)) {
        return;
    }
    auto& questions = to[peer];
    if (questions.open.empty()) {
        questions.quietSince = now;
    }
    const auto position = ++questions.sent;
    questions.open.try_emplace(key, SentCopies{isRepeat ? 0 : position}).first->second.last =
        position;
}

void Repeats::hear(NodeId peer, Instant now)
{
    if (const auto found = to.find(peer); found != to.end()) {
        found->second.heardAt = found->second.quietSince = now;
    }
}

void Repeats::hearDuplicate(NodeId peer, std::uint64_t bytes)
{
    if (bytes > Feed::little) {
        slowProbes(to[peer]);
    }
}

void Repeats::answer(Key key, NodeId peer)
{
    const auto found = to.find(peer);
    if (found == to.end()) {
        return;
    }
    auto& questions = found->second;
    const auto question = questions.open.find(key);
    if (question == questions.open.end()) {
        return;
    }
    // The response may belong to any transmission of the question, so assume the first.
    const auto copies = question->second;
    questions.answered = std::max(questions.answered, copies.first);
    if (copies.first == copies.last && questions.doublings > 0) {
        --questions.doublings;
    }
    questions.open.erase(question);
    if (isIdle(questions)) {
        to.erase(found);
    }
}

void Repeats::forget(Key key)
{
    for (auto each = to.begin(); each != to.end();) {
        each->second.open.erase(key);
        each = isIdle(each->second) ? to.erase(each) : std::next(each);
    }
}

bool Repeats::admit(Key key, Instant now, Duration interval)
{
    bool isTracked = false;
    for (auto& [peer, questions] : to) {
        const auto question = questions.open.find(key);
        if (question == questions.open.end()) {
            continue;
        }
        if (questions.answered > question->second.last) {
            return true;
        }
        if (!isWithin(backedOff(interval, questions.doublings), questions.quietSince, now)) {
            questions.quietSince = now;
            slowProbes(questions);
            return true;
        }
        isTracked = true;
    }
    return !isTracked;
}

bool Repeats::isQueued(Key key, Instant now, Duration timeout) const
{
    bool isTracked = false;
    for (const auto& [peer, questions] : to) {
        const auto question = questions.open.find(key);
        if (question == questions.open.end()) {
            continue;
        }
        if (questions.answered > question->second.first
            || !isWithin(timeout, questions.heardAt, now)) {
            return false;
        }
        isTracked = true;
    }
    return isTracked;
}

} // namespace lightcone::kv
