#pragma once

#include "engine/core/bytes.h"
#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/describe/value.h"

#include <boost/smart_ptr/intrusive_ptr.hpp>

#include <atomic>
#include <cstdint>
#include <memory>
#include <string_view>
#include <type_traits>
#include <typeinfo>
#include <utility>

namespace lightcone::node {

/// A message, request, reply, write or note. A payload keeps its C++ type, and is converted to a
/// describe::Value only on demand. Payloads are immutable, shared and thread-safe.
class Payload
{
public:
    Payload() = default;
    Payload(const Payload&) = delete;
    Payload& operator=(const Payload&) = delete;
    virtual ~Payload() = default;

    [[nodiscard]] virtual const describe::ShapePtr& shape() const = 0;

    /// Returns the name of a variant's current alternative ("AppendEntries"), or else the type's
    /// name.
    [[nodiscard]] virtual std::string_view name() const = 0;

    /// Returns the index of a variant's current alternative, or 0 for other types.
    [[nodiscard]] virtual std::uint16_t tag() const = 0;

    [[nodiscard]] virtual describe::Value describe() const = 0;
    virtual void encode(Bytes& out) const = 0;

protected:
    /// Starts with a reference count of 1, which the creator takes over.
    explicit Payload(std::in_place_t /*referenced*/)
        : m_references(1)
    {
    }

private:
    friend void intrusive_ptr_add_ref(const Payload* payload)
    {
        payload->m_references.fetch_add(1, std::memory_order_relaxed);
    }
    friend void intrusive_ptr_release(const Payload* payload)
    {
        // The only owner needs no atomic write, which is slow.
        if (payload->m_references.load(std::memory_order_acquire) == 1
            || payload->m_references.fetch_sub(1, std::memory_order_acq_rel) == 1) {
            delete payload;
        }
    }

    mutable std::atomic<std::uint32_t> m_references{0};
};

using PayloadPtr = boost::intrusive_ptr<const Payload>;

template <class T>
class TypedPayload final : public Payload
{
public:
    TypedPayload() = default;
    /// Constructs the value from a T or one of its alternatives. Only for makePayloadOf(), which
    /// adopts the initial reference.
    template <class Value>
    TypedPayload(std::in_place_t, Value&& value)
        : Payload(std::in_place)
        , m_value(std::forward<Value>(value))
    {
    }

    [[nodiscard]] const T& value() const { return m_value; }

    /// Write access, only for the code that creates this payload and only before it is shared.
    [[nodiscard]] T& unfinished() { return m_value; }

    [[nodiscard]] const describe::ShapePtr& shape() const override
    {
        return describe::shapeOf<T>();
    }
    [[nodiscard]] std::uint16_t tag() const override
    {
        if constexpr (describe::AnyVariant<T>) {
            return static_cast<std::uint16_t>(m_value.index());
        } else {
            return 0;
        }
    }
    [[nodiscard]] std::string_view name() const override
    {
        const auto& described = *describe::shapeOf<T>();
        if constexpr (describe::AnyVariant<T>) {
            return described.fields[m_value.index()].name;
        } else {
            return described.name;
        }
    }
    [[nodiscard]] describe::Value describe() const override { return describe::toValue(m_value); }
    void encode(Bytes& out) const override
    {
        ByteWriter writer(out);
        describe::encode(m_value, writer);
    }

private:
    T m_value{};
};

/// Creates a payload whose T is constructed from `value`.
template <class T, class Value>
PayloadPtr makePayloadOf(Value&& value)
{
    return PayloadPtr(new TypedPayload<T>(std::in_place, std::forward<Value>(value)), false);
}

template <class T>
PayloadPtr makePayload(T&& value)
{
    return makePayloadOf<std::remove_cvref_t<T>>(std::forward<T>(value));
}

/// A default-constructed payload, with the layout and address needed to fill in its value.
struct BlankPayload
{
    PayloadPtr payload;
    const describe::Layout* layout;
    void* value;
};

template <class T>
BlankPayload blankPayload()
{
    auto made = std::make_unique<TypedPayload<T>>();
    auto* value = &made->unfinished();
    return {PayloadPtr(made.release()), &describe::layoutOf<T>(), value};
}

/// Returns the payload's value, or nullptr if the payload is null or has another type.
template <class T>
inline const T* payloadIf(const Payload* payload)
{
    const bool same = payload != nullptr && typeid(*payload) == typeid(TypedPayload<T>);
    return same ? &static_cast<const TypedPayload<T>*>(payload)->value() : nullptr;
}

template <class T>
inline const T& payloadAs(const Payload& payload)
{
    const auto* value = payloadIf<T>(&payload);
    check(value != nullptr, "a payload of the expected type");
    return *value;
}

/// Creates a payload from only a shape and bytes, as read from a file or from an unknown protocol.
/// The bytes are validated here, so a later describe() cannot fail.
Result<PayloadPtr> recordedPayload(const describe::ShapePtr&, Bytes);

} // namespace lightcone::node
