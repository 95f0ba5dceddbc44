#include "engine/faults/actions/references.h"

#include <type_traits>

namespace lightcone::faults::actions {
namespace {

template <class Form>
concept HasOneNode = std::is_same_v<decltype(Form::node), NodeReference>;

template <class Form>
concept HasTwoEnds = std::is_same_v<decltype(Form::from), std::optional<NodeReference>>;

/// Appends the form's node references to `all`, with nullptr for each omitted end of a link.
template <class Form>
void collectReferences([[maybe_unused]] Form& form,
                       [[maybe_unused]] std::vector<NodeReference*>& all)
{
    if constexpr (HasOneNode<Form>) {
        all.push_back(&form.node);
    } else if constexpr (HasTwoEnds<Form>) {
        all.push_back(form.from ? &*form.from : nullptr);
        all.push_back(form.to ? &*form.to : nullptr);
    } else if constexpr (std::is_same_v<Form, Partition>) {
        for (auto& group : form.groups) {
            for (auto& who : group) {
                all.push_back(&who);
            }
        }
    } else if constexpr (std::is_same_v<Form, MessageAction>) {
        all.push_back(form.name ? &form.name->from : nullptr);
        all.push_back(form.name ? &form.name->to : nullptr);
    } else if constexpr (std::is_same_v<Form, EndFault>) {
        std::visit([&all](auto& fault) { collectReferences(fault, all); }, form.fault);
    }
}

} // namespace

std::vector<NodeReference*> referencesIn(Act& act)
{
    std::vector<NodeReference*> all;
    std::visit([&all](auto& form) { collectReferences(form, all); }, act);
    std::erase(all, nullptr);
    return all;
}

} // namespace lightcone::faults::actions
