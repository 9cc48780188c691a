import { createElement, memo, type ReactNode, useEffect, useState } from 'react'
import { displayedTags } from '../../../app/content/notebook/displayed-html.ts'
import { decodeLink } from '../../../app/content/notebook/resolve-link.ts'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { WideBlock } from './WideBlock.tsx'

interface FileContext {
  readonly notebook: string
  readonly file: string
  resolveLink(href: string): string | undefined
}

/** Shows a learner's notes. It rebuilds each element, so nothing in it runs or is fetched. */
export const NotebookText = memo(({ html, context }: { html: string; context: FileContext }) => {
  // The contents of a template are inert.
  const template = document.createElement('template')
  template.innerHTML = html
  return renderChildren(template.content, context)
})

function renderChildren(parent: Node, context: FileContext): ReactNode[] {
  return [...parent.childNodes].map((node, key) => {
    if (!(node instanceof Element))
      return /^T(ABLE|HEAD|BODY|FOOT|R)$/.test(parent.nodeName) ? null : node.textContent
    const tag = node.localName
    const get = (name: string): string => node.getAttribute(name) ?? ''
    if (!displayedTags.has(tag)) return node.outerHTML
    if (tag === 'img')
      return (
        <LocalImage
          key={`${key} ${get('src')}`}
          source={get('src')}
          alt={get('alt')}
          context={context}
        />
      )
    if (tag === 'br' || tag === 'hr') return createElement(tag, { key })
    const children = renderChildren(node, context)
    if (tag === 'a' && /^(https?:\/\/|mailto:)/i.test(get('href')))
      return (
        <a key={key} href={get('href')} target="_blank" rel="noreferrer">
          {children}
        </a>
      )
    if (tag === 'a')
      return (
        <a key={key} href={context.resolveLink(get('href'))}>
          {children}
        </a>
      )
    if (tag === 'pre' || tag === 'table')
      return (
        <WideBlock key={key} tag={tag} text={node.textContent}>
          {children}
        </WideBlock>
      )
    const attributes = {
      ...(tag === 'details' && { open: node.hasAttribute('open'), 'data-searchable': true }),
      title: get('title') || undefined,
      start: get('start') || undefined,
      colSpan: get('colspan') || undefined,
      rowSpan: get('rowspan') || undefined,
    }
    return createElement(tag, { key, ...attributes }, children)
  })
}

function LocalImage({
  source,
  alt,
  context,
}: {
  source: string
  alt: string
  context: FileContext
}) {
  const isRemote = /^(https?:)?\/\//i.test(source)
  const [url, setUrl] = useState(source.startsWith('data:image/') ? source : null)
  useEffect(() => {
    if (isRemote || url !== null) return
    const { notebook, file } = context
    getRpcClient()
      .readNotebookImage({ notebook, file, source: decodeLink(source.replace(/\?.*/, '')) })
      .then(
        (image) => setUrl(image.url),
        () => setUrl(null),
      )
  }, [context])
  if (url !== null) return <img src={url} alt={alt} />
  return (
    <small className="notebook-image" title={source}>
      {t(isRemote ? 'notebook.remoteImage' : 'notebook.missingImage', { name: alt || source })}
    </small>
  )
}
