#pragma once

#include <array>
#include <compare>
#include <concepts>
#include <cstddef>
#include <cstring>
#include <string>
#include <string_view>

namespace lightcone::analysis::history {

/// An immutable string of 16 bytes, because a history has millions of short strings. Up to 15
/// characters are stored inline, and longer texts on the heap.
class SmallText
{
public:
    SmallText() = default;

    template <class Text>
        requires std::convertible_to<const Text&, std::string_view>
    SmallText(const Text& text)
    {
        store(std::string_view(text));
    }

    SmallText(const SmallText& other) { store(other.view()); }
    SmallText(SmallText&& other) noexcept
        : m_bytes(other.m_bytes)
    {
        other.m_bytes = {};
    }
    SmallText& operator=(const SmallText& other)
    {
        if (this != &other) {
            SmallText copy(other);
            m_bytes.swap(copy.m_bytes);
        }
        return *this;
    }
    SmallText& operator=(SmallText&& other) noexcept
    {
        m_bytes.swap(other.m_bytes);
        return *this;
    }
    ~SmallText()
    {
        if (isOnHeap()) {
            delete[] address();
        }
    }

    [[nodiscard]] std::string_view view() const
    {
        if (!isOnHeap()) {
            return {m_bytes.data(), static_cast<std::size_t>(m_bytes.back())};
        }
        std::size_t size = 0;
        std::memcpy(&size, address(), sizeof(size));
        return {address() + sizeof(size), size};
    }
    operator std::string_view() const { return view(); }
    [[nodiscard]] std::string str() const { return std::string(view()); }
    [[nodiscard]] bool empty() const { return m_bytes.back() == 0; }

    friend bool operator==(const SmallText& left, const SmallText& right)
    {
        return left.view() == right.view();
    }
    template <class Text>
        requires std::convertible_to<const Text&, std::string_view>
    friend bool operator==(const SmallText& left, const Text& right)
    {
        return left.view() == std::string_view(right);
    }
    friend std::strong_ordering operator<=>(const SmallText& left, const SmallText& right)
    {
        return left.view() <=> right.view();
    }

private:
    static constexpr std::size_t maxInlineSize = 15;
    /// The last byte of a text that is on the heap; for an inline text, the last byte is the size.
    static constexpr char heapMarker = 16;

    [[nodiscard]] bool isOnHeap() const { return m_bytes.back() == heapMarker; }

    /// Returns the heap block, which holds the size followed by the characters.
    [[nodiscard]] char* address() const
    {
        char* address = nullptr;
        std::memcpy(&address, m_bytes.data(), sizeof(address));
        return address;
    }

    void store(std::string_view text)
    {
        if (text.size() <= maxInlineSize) {
            text.copy(m_bytes.data(), text.size());
            m_bytes.back() = static_cast<char>(text.size());
            return;
        }
        const auto size = text.size();
        auto* const address = new char[sizeof(size) + size];
        std::memcpy(address, &size, sizeof(size));
        text.copy(address + sizeof(size), size);
        std::memcpy(m_bytes.data(), static_cast<const void*>(&address), sizeof(address));
        m_bytes.back() = heapMarker;
    }

    alignas(char*) std::array<char, maxInlineSize + 1> m_bytes{};
};

} // namespace lightcone::analysis::history
