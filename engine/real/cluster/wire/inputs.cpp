#include "engine/real/cluster/wire/inputs.h"

#include <utility>

namespace lightcone::real::cluster {

node::PayloadPtr replyOfDeclined(node::Answer answer, const std::string& why)
{
    if (answer == node::Answer::Refused) {
        return node::makePayload(node::Refusal{why});
    }
    return answer == node::Answer::Redirected ? node::makePayload(node::Redirect{})
                                              : node::PayloadPtr();
}

const MessageDelivered* deliveryIn(const Input& input)
{
    const auto* timed = std::get_if<TimedMessage>(&input);
    return timed != nullptr ? &timed->input : std::get_if<MessageDelivered>(&input);
}

Duration timeLeftOf(const Input& input)
{
    if (const auto* message = std::get_if<TimedMessage>(&input)) {
        return message->timeLeft;
    }
    const auto* request = std::get_if<TimedRequest>(&input);
    return request != nullptr ? request->timeLeft : Duration::zero();
}

Input withTimeLeft(MessageDelivered input, Duration timeLeft)
{
    if (timeLeft == Duration::zero()) {
        return input;
    }
    return TimedMessage{std::move(input), timeLeft};
}

Input withTimeLeft(RequestReceived input, Duration timeLeft, Duration age)
{
    if (timeLeft == Duration::zero() && age == Duration::zero()) {
        return input;
    }
    return TimedRequest{std::move(input), timeLeft, age};
}

DiceState stateOf(const Dice& dice)
{
    const auto& words = dice.state();
    return {words[0], words[1], words[2], words[3], dice.seed()};
}

std::optional<Dice> diceOf(const DiceState& state)
{
    return Dice::restored({state.a, state.b, state.c, state.d}, state.seed);
}

} // namespace lightcone::real::cluster
