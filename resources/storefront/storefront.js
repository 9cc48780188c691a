// This page is test equipment, not an example to copy. Orrery signs its customer in without a
// password.
const productIds = ['lamp', 'mug', 'chair']
const pollMs = 2_000
const progressTexts = { placed: 'placed, not yet paid', confirmed: 'paid' }

let cart = { revision: '', items: [] }
/** A checkout keeps its key until the shop answers it, so that a retry cannot order twice. */
let checkoutKey = crypto.randomUUID()
/** The latest accepted order. The list of orders is a read model, which gets it a little later. */
let awaitedOrderId
let pollTimer

const find = (id) => document.getElementById(id)
const formatCents = (cents) => `$${(cents / 100).toFixed(2)}`
const formatItem = ({ quantity, productId }) => `${quantity} × ${productId}`

function fetchFromShop(path, options) {
  return fetch(path, options).catch(() => {
    throw new Error('The shop cannot be reached. Check that the run is still live.')
  })
}

/** Each live run issues its own token, and this page can stay open across runs. */
async function signIn() {
  const { token } = await (await fetchFromShop('/login.json')).json()
  return `Bearer ${token}`
}

async function send(method, path, json, extraHeaders) {
  const headers = {
    authorization: await signIn(),
    ...(json && { 'content-type': 'application/json' }),
    ...extraHeaders,
  }
  const body = json && JSON.stringify(json)
  const response = await fetchFromShop(path, { method, headers, body })
  if (extraHeaders && response.status < 500) checkoutKey = crypto.randomUUID()
  if (response.ok) return response.json()
  throw new Error(`${method} ${path} returned ${response.status}: ${await response.text()}`)
}

function showProblem(error) {
  find('problem').textContent = error.message
}

function onClick(button, action) {
  button.addEventListener('click', () => {
    find('problem').textContent = ''
    action().catch(showProblem)
  })
}

function createRow(text, label, action) {
  const row = document.createElement('li')
  const end = document.createElement(action ? 'button' : 'b')
  end.textContent = label
  if (action) onClick(end, action)
  row.append(text, ' ', end)
  return row
}

function showCart(latest) {
  cart = latest
  const remove = async ({ productId }) => showCart(await send('DELETE', `/cart/${productId}`))
  find('cart').replaceChildren(
    ...cart.items.map((item) =>
      createRow(`${formatItem(item)}, ${formatCents(item.cents)}`, 'Remove', () => remove(item)),
    ),
  )
  find('checkout').disabled = cart.items.length === 0
}

const loadCart = async () => showCart(await send('GET', '/cart'))

async function addToCart(id) {
  const quantity = (cart.items.find(({ productId }) => productId === id)?.quantity ?? 0) + 1
  showCart(await send('PUT', `/cart/${id}`, { quantity }))
}

async function loadProducts() {
  const rows = productIds.map(async (id) => {
    const { name, cents } = await send('GET', `/products/${id}`)
    return createRow(`${name}, ${formatCents(cents)}`, 'Add to cart', () => addToCart(id))
  })
  find('products').replaceChildren(...(await Promise.all(rows)))
}

/** Every request is recorded, so the page polls only while an order is unfinished. */
async function loadOrders() {
  const { recentOrders } = await send('GET', '/orders')
  const rows = recentOrders.map(({ orderId, items, totalCents, status }) =>
    createRow(
      `${orderId}: ${(items ?? []).map(formatItem).join(', ')}, ${formatCents(totalCents)}`,
      progressTexts[status] ?? status,
    ),
  )
  if (recentOrders.some(({ orderId }) => orderId === awaitedOrderId)) awaitedOrderId = undefined
  if (awaitedOrderId) rows.unshift(createRow(awaitedOrderId, 'accepted'))
  find('orders').replaceChildren(...rows)
  clearTimeout(pollTimer)
  if (awaitedOrderId || recentOrders.some(({ status }) => status in progressTexts))
    pollTimer = setTimeout(() => loadOrders().catch(showProblem), pollMs)
  else await loadCart()
}

async function checkOut() {
  const order = { revision: cart.revision, paymentMethod: find('card').value, address: 'Locker 1' }
  awaitedOrderId = (await send('POST', '/orders', order, { 'idempotency-key': checkoutKey }))
    .orderId
  showCart({ revision: '', items: [] })
  await loadOrders()
}

const loadPage = () => Promise.all([loadProducts(), loadCart(), loadOrders()])
onClick(find('checkout'), checkOut)
onClick(find('refresh'), loadPage)
loadPage().catch(showProblem)
